import { expect, type Page } from '@playwright/test'
import { commands } from '@/app/_editor/commands'
import type { Command } from '@/app/_editor/commands/define-command'
import { keysOf } from '@/app/_editor/commands/keys'
import { look, situations, type Walk, walks } from './command-cases.fixture'
import { templateText } from './editor.fixture'
import { test } from './test.fixture'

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

/** Opens a workflow of its own, so that no command meets what another left behind. */
async function open(page: Page, graph: unknown) {
  const reply = await page.request.post('/api/v1/workflows', { data: { graph } })
  const { id } = await reply.json()
  await page.goto(`/w/${id}`)
  await expect(page.getByText('Compiles').first()).toBeVisible()
  await page.locator('.react-flow__node').first().waitFor()
}

/** Does a command from the list of commands, by its title. */
async function choose(page: Page, { title }: Command) {
  await page.keyboard.press('Control+k')
  const input = page.getByRole('dialog').getByRole('combobox').or(page.getByRole('dialog').getByRole('textbox')).first()
  await input.fill(title)
  await page
    .getByRole('option', { name: new RegExp(`^${title.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}`) })
    .first()
    .click()
}

/** Sees a command work, or be refused with its reason where that is what it should do. */
async function see(page: Page, command: Command, walk: Walk, act: () => Promise<void>, how: string) {
  await situations[walk.from](page)
  const before = await look(page)
  const download = walk.downloads ? page.waitForEvent('download') : undefined
  await act()
  if (walk.refused) {
    if (how === 'from the list') await expect(page.getByText(walk.refused).first()).toBeVisible()
    return
  }
  if (download) expect((await download).suggestedFilename(), how).toMatch(/\.json$/)
  await expect(async () => expect(walk.works(await look(page), before), `${command.title}, ${how}`).toBe(true)).toPass({ timeout: 30_000 })
}

// One page for all: its code stays compiled. Every address opens as if nobody had been there.
let page: Page

test.beforeAll(async ({ browser }) => {
  const context = await browser.newContext({ permissions: ['clipboard-read', 'clipboard-write'] })
  await context.addInitScript(() => {
    localStorage.clear()
    sessionStorage.clear()
  })
  page = await context.newPage()
})

test.afterAll(() => page.context().close())

test('every command has a walk, and every walk a command', () => {
  expect(Object.keys(walks).sort()).toEqual(commands.map(({ id }) => id).sort())
})

test('the help sheet names every command with its keys', async () => {
  await open(page, JSON.parse(await templateText('eth-usd-demo')))
  await page.keyboard.press('?')
  const sheet = page.getByRole('dialog')
  for (const { id, title } of commands) await expect(sheet.locator(`[data-command="${id}"]`)).toContainText(title)
})

for (const command of commands) {
  const walk = walks[command.id]
  if (!walk) continue
  test(`${command.title}: ${keysOf(command).join(', ') || 'from the list'}`, async () => {
    test.setTimeout(180_000)
    const graph = JSON.parse(await templateText('eth-usd-demo'))
    for (const keys of keysOf(command)) {
      await open(page, graph)
      await see(page, command, walk, () => page.keyboard.press(pressOf(keys)), keys)
    }
    // The list runs whatever it lists in one way; those without keys prove it.
    if (keysOf(command).length > 0 && !walk.refused) return
    await open(page, graph)
    await see(page, command, walk, () => choose(page, command), 'from the list')
  })
}
