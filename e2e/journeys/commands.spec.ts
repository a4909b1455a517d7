import { isDeepStrictEqual } from 'node:util'
import { expect, type Page } from '@playwright/test'
import { commands } from '@/app/_editor/commands'
import type { Command } from '@/app/_editor/commands/define-command'
import { keysOf } from '@/app/_editor/commands/keys'
import { type CommandCase, commandCases } from './command-cases.fixture'
import { type EditorSnapshot, setups, takeSnapshot } from './command-setups.fixture'
import { templateText } from './editor.fixture'
import { resetPage, test } from './test.fixture'

const PRESSED: Readonly<Record<string, string>> = {
  Mod: 'Control',
  Plus: '+',
  Left: 'ArrowLeft',
  Right: 'ArrowRight',
  Up: 'ArrowUp',
  Down: 'ArrowDown',
}

/** A shortcut as Playwright presses it. */
function pressOf(keys: string): string {
  if (keys === '+' || keys === '-') return keys
  return keys
    .split('+')
    .map((part) => PRESSED[part] ?? (/^[A-Z]$/.test(part) ? part.toLowerCase() : part))
    .join('+')
    .replace('++', '+Equal')
}

/** The editor as it was loaded; undefined if the next case has to load it again. */
let initial: EditorSnapshot | undefined

/** Loads the editor with a new copy of the demo workflow. */
async function loadEditor(page: Page): Promise<void> {
  await resetPage(page)
  await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' })
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  const reply = await page.request.post('/api/v1/workflows', { data: { graph: JSON.parse(await templateText('eth-usd-demo')) } })
  await page.goto(`/w/${(await reply.json()).id}`)
  await expect(page.getByText('Compiles').first()).toBeVisible()
  await page.locator('.react-flow__edge').first().waitFor({ state: 'attached' })
  initial = await takeSnapshot(page)
}

/** Returns the step that brings the editor closer to `wanted`, or undefined if there is none. */
function restoringStep(page: Page, now: EditorSnapshot, wanted: EditorSnapshot): (() => Promise<void>) | undefined {
  const press = (key: string) => () => page.keyboard.press(key)
  const hasSelection = now.selectedWires > 0 || Object.values(now.nodes).some(({ selected }) => selected)
  if (now.dialog !== undefined || now.finding || now.edits || now.focus === 'Add a brick') return press('Escape')
  if (now.ran > 0) return () => page.getByRole('button', { name: 'Exit dry run' }).click()
  // The brick with the pause is still selected.
  if (now.pauses > 0) return press('b')
  if (now.canUndo) return press('Control+z')
  if (hasSelection) return press('Escape')
  if (now.panel !== wanted.panel) return press('p')
  if (now.palette !== wanted.palette) return press('[')
  if (now.minimap !== wanted.minimap) return press('m')
  return undefined
}

const comparable = ({ focus: _focus, said: _said, toasts: _toasts, view: _view, ...rest }: EditorSnapshot) => rest

/**
 * Gives a case the editor in its initial state. A page load costs several times as much as a case, so the previous case is undone, and
 * the editor is loaded again only if that does not restore the initial snapshot.
 */
async function restoreEditor(page: Page): Promise<void> {
  let isFitted = false
  for (let steps = 0; initial && steps < 12; steps++) {
    const now = await takeSnapshot(page)
    const step = restoringStep(page, now, initial)
    if (step) await step()
    else if (!isFitted && now.view !== initial.view) {
      // Only the bricks in view are in the DOM, so the snapshots can be compared only once all of them are.
      await page.keyboard.press('f')
      isFitted = true
    } else if (isDeepStrictEqual(comparable(now), comparable(initial))) {
      initial = now
      return
    } else break
    await page.evaluate(() => new Promise(requestAnimationFrame))
  }
  await loadEditor(page)
}

/** Runs a command from the command palette. */
async function runFromPalette(page: Page, { title }: Command) {
  await page.keyboard.press('Control+k')
  const input = page.getByRole('dialog').getByRole('combobox').or(page.getByRole('dialog').getByRole('textbox')).first()
  await input.fill(title)
  await page
    .getByRole('option', { name: new RegExp(`^${title.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}`) })
    .first()
    .click()
}

/** Triggers a command with `act` and expects its effect, or its refusal if the case names one. */
async function expectEffect(page: Page, command: Command, testCase: CommandCase, act: () => Promise<void>, how: string) {
  const { from, downloads, refused, needsReload, works } = testCase
  await restoreEditor(page)
  if (needsReload) initial = undefined
  await setups[from](page)
  const before = await takeSnapshot(page)
  const download = downloads ? page.waitForEvent('download') : undefined
  await act()
  if (refused) {
    if (how === 'from the list') await expect(page.getByText(refused).first()).toBeVisible()
    return
  }
  if (download) expect((await download).suggestedFilename(), how).toMatch(/\.json$/)
  await expect.poll(async () => works(await takeSnapshot(page), before), { message: `${command.title}, ${how}` }).toBe(true)
}

// The cases share one loaded editor, so they run in one worker and use its tab without the reset between tests.
test.describe.configure({ mode: 'default' })
test.afterAll(({ workerPage }) => resetPage(workerPage))

test('every command has a test case, and every test case a command', () => {
  expect(Object.keys(commandCases).sort()).toEqual(commands.map(({ id }) => id).sort())
})

test('the help sheet names every command with its keys', async ({ workerPage: page }) => {
  await restoreEditor(page)
  await page.keyboard.press('?')
  const rows = page.getByRole('dialog').locator('[data-command]')
  await rows.first().waitFor()
  const texts = await rows.evaluateAll((all) => Object.fromEntries(all.map((row) => [row.getAttribute('data-command'), row.textContent])))
  for (const { id, title } of commands) expect(texts[id], id).toContain(title)
})

for (const command of commands) {
  const testCase = commandCases[command.id]
  if (!testCase || testCase.variant) continue
  test(`${command.title}: ${keysOf(command)[0] ?? 'from the list'}`, async ({ workerPage: page }) => {
    // `commands.test.ts` checks that a command’s other shortcuts resolve to it too.
    const [keys] = keysOf(command)
    if (keys) await expectEffect(page, command, testCase, () => page.keyboard.press(pressOf(keys)), keys)
    // The palette runs all commands in the same way, so only those without a shortcut and the refused ones are run from it.
    if (keys && !testCase.refused) return
    await expectEffect(page, command, testCase, () => runFromPalette(page, command), 'from the list')
  })
}
