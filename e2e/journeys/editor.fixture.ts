import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { expect, type Locator, type Page } from '@playwright/test'

/** The text of a template’s graph, as a user would have it on the clipboard. */
export const templateText = (slug: string): Promise<string> =>
  readFile(path.resolve(import.meta.dirname, `../../public/templates/${slug}.json`), 'utf8')

/** Opens an empty canvas and waits until it can be used. */
export async function openEmpty(page: Page): Promise<void> {
  await page.goto('/w/new')
  await expect(page.getByRole('heading', { name: 'What should the chain know?' })).toBeVisible()
}

/** Starts the guide on an empty canvas, which then asks for a trigger. */
export const startGuide = (page: Page): Promise<void> => page.getByRole('button', { name: 'Build step by step' }).click()

/** Opens a test from the menu beside Dry run. */
export async function openTest(page: Page, name: 'Stress test' | 'Backtest'): Promise<void> {
  await page.getByRole('button', { name: 'More tests' }).click()
  await page.getByRole('menuitem', { name }).click()
}

/** Opens the home page. It requests its list once it is hydrated; text that is typed earlier would be lost. */
export async function openHome(page: Page): Promise<void> {
  await Promise.all([page.waitForResponse(/\/api\/v1\/workflows\?/), page.goto('/')])
}

/** Opens the list of workflows, filtered by `words`. Other tests add to the list, so a test looks only at its own search results. */
export async function searchWorkflows(page: Page, words: string): Promise<void> {
  await openHome(page)
  const results = page.waitForResponse(/\/api\/v1\/workflows\?.*search=/)
  await page.getByRole('searchbox', { name: 'Search workflows' }).fill(words)
  await results
}

/** Pastes a text on the canvas, as the browser does when someone presses Ctrl+V. */
export async function pasteText(page: Page, text: string): Promise<void> {
  await page.evaluate((pasted) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', pasted)
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, text)
}

/** A brick on the canvas, by its title. */
export const brick = (page: Page, title: string): Locator => bricksCalled(page, title).first()

/** All bricks of a title. */
export const bricksCalled = (page: Page, title: string): Locator => page.getByRole('group', { name: new RegExp(`^${title}(,|$)`) })

/** The bricks and wires that the server has of a workflow, or nothing when it is not saved yet. */
export async function savedGraph(page: Page): Promise<SavedGraph | undefined> {
  const id = /\/w\/([^/?#]+)/.exec(page.url())?.[1]
  if (id === undefined || id === 'new') return undefined
  const reply = await page.request.get(new URL(`/api/v1/workflows/${id}`, page.url()).href)
  return reply.ok() ? (await reply.json()).graph : undefined
}

/** A graph as the API gives it, reduced to the fields that journeys read. */
export interface SavedGraph {
  name: string
  nodes: {
    id: string
    brick: string
    version: number
    config: Record<string, unknown>
    position: { x: number; y: number }
    disabled?: true
  }[]
  wires: { from: { node: string; port: string }; to: { node: string; port: string } }[]
  meta: {
    notes?: { text: string }[]
    groups?: { name: string; nodes: string[] }[]
    pins?: Record<string, unknown>
    samples?: Record<string, string>
  }
}

/** The wires of a graph as sorted strings, for comparisons. */
export const wireWords = ({ wires }: SavedGraph): string[] =>
  wires.map(({ from, to }) => `${from.node}.${from.port} → ${to.node}.${to.port}`).sort()

/** The status of a workflow that is saved on the server. */
export const SAVED = /^Saved(?! in this browser| with)/

/** Waits until the workflow is saved. */
export async function waitSaved(page: Page): Promise<void> {
  await expect(page.getByText(SAVED).first()).toBeVisible()
}

/** A brick’s row in the palette, which is expanded and switched to all bricks first. */
export async function paletteRow(page: Page, title: string): Promise<Locator> {
  const palette = page.getByRole('navigation', { name: 'Bricks' })
  const expand = palette.getByRole('button', { name: 'Expand the palette' })
  if (await expand.isVisible()) await expand.click()
  const all = palette.getByRole('button', { name: /^All \d+ bricks$/ })
  if ((await all.getAttribute('aria-pressed')) === 'false') await all.click()
  await expect(palette.getByRole('region', { name: 'Avoid repeats' })).toBeAttached()
  return palette.getByRole('button', { name: title, exact: true }).first()
}

/** Draws with the mouse: `place` drags a brick onto the canvas, `join` a wire from one port to another; a brick is named by its title, or given. */
export function byMouse(page: Page) {
  const canvas = page.locator('.react-flow__pane')
  const place = async (title: string, x: number, y: number) => {
    const before = await bricksCalled(page, title).count()
    await (await paletteRow(page, title)).hover()
    await page.mouse.down()
    const box = await canvas.boundingBox()
    await page.mouse.move((box?.x ?? 0) + x - 30, (box?.y ?? 0) + y - 20, { steps: 5 })
    await page.mouse.move((box?.x ?? 0) + x, (box?.y ?? 0) + y, { steps: 3 })
    await page.mouse.up()
    await expect(bricksCalled(page, title)).toHaveCount(before + 1)
  }
  const port = (at: string | Locator, name: string, way: 'source' | 'target') =>
    (typeof at === 'string' ? brick(page, at) : at).locator(`.react-flow__handle.${way}[data-handleid="${name}"]`)
  const join = async (from: [string | Locator, string], to: [string | Locator, string]) => {
    const wires = await page.locator('.react-flow__edge').count()
    const start = await port(...from, 'source').boundingBox()
    if (!start) throw new Error(`No port ${from[1]}.`)
    await page.mouse.move(start.x + start.width / 2, start.y + start.height / 2)
    await page.mouse.down()
    await page.mouse.move(start.x + start.width / 2 + 20, start.y + start.height / 2 + 10, { steps: 3 })
    // A brick may have grown since it was placed: the target port is located only now.
    const end = await port(...to, 'target').boundingBox()
    if (!end) throw new Error(`No port ${to[1]}.`)
    await page.mouse.move(end.x + end.width / 2 - 20, end.y + end.height / 2 - 10, { steps: 6 })
    await page.mouse.move(end.x + end.width / 2, end.y + end.height / 2, { steps: 3 })
    await page.mouse.up()
    await expect(page.locator('.react-flow__edge')).toHaveCount(wires + 1)
  }
  return { place, join }
}
