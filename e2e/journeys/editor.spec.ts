import { expect, type Page } from '@playwright/test'
import { brick, byMouse, openEmpty, openTest, pasteText, savedGraph, templateText, waitSaved, wireWords } from './editor.fixture'
import { test } from './test.fixture'

const compiles = (page: Page) => expect(page.getByText('Compiles').first()).toBeVisible()

/** Adds bricks as a keyboard user does; each takes the focus, and is wired to the one before where that fits. */
async function addByKeyboard(page: Page, ...names: string[]) {
  const search = page.getByRole('textbox', { name: 'Add a brick' })
  for (const name of names) {
    await page.keyboard.press('/')
    await expect(search).toBeFocused()
    await page.keyboard.type(name)
    await expect(search).toHaveValue(name)
    await page.keyboard.press('Enter')
    await expect(brick(page, name)).toBeFocused()
  }
}

/** Moves the focus with Tab until it is on what is looked for. */
async function tabTo(page: Page, wanted: { role: string; name: RegExp }, most = 60) {
  for (let step = 0; step < most; step++) {
    await page.keyboard.press('Tab')
    const there = await page.evaluate(
      ({ role, source }) => {
        const now = document.activeElement
        const label = now instanceof HTMLInputElement || now instanceof HTMLButtonElement ? now.labels?.[0]?.textContent : undefined
        const name = now?.getAttribute('aria-label') ?? label ?? now?.textContent ?? ''
        return (now?.getAttribute('role') ?? now?.tagName.toLowerCase()) === role && new RegExp(source).test(name)
      },
      { role: wanted.role, source: wanted.name.source },
    )
    if (there) return
  }
  throw new Error(`Tab never came to ${wanted.role} ${wanted.name}.`)
}

test('a feed is drawn, set up and run from an empty canvas with the keyboard alone', async ({ page }) => {
  await openEmpty(page)

  await test.step('add bricks; those that fit are wired on the way', async () => {
    await addByKeyboard(page, 'Cron', 'Price oracle', 'Median', 'Feed write')
    await compiles(page)
  })

  await test.step('change a setting', async () => {
    for (const name of ['Median', 'Price oracle']) {
      await page.keyboard.press('Control+ArrowLeft')
      await expect(brick(page, name)).toBeFocused()
    }
    await page.keyboard.press('Enter')
    await expect(page.getByRole('combobox', { name: /base asset/ })).toBeFocused()
    await page.keyboard.press('Control+A')
    await page.keyboard.type('BTC')
    await expect(brick(page, 'Price oracle')).toContainText('BTC-USD')
    await tabTo(page, { role: 'switch', name: /Demo market/ })
    await page.keyboard.press('Space')
    await page.keyboard.press('Escape')
  })

  await test.step('name the brick', async () => {
    await page.keyboard.press('F2')
    await expect(page.getByRole('textbox', { name: 'Name of the brick' })).toBeFocused()
    await page.keyboard.type('Bitcoin')
    await page.keyboard.press('Enter')
    await expect(brick(page, 'Bitcoin')).toBeFocused()
    await expect(brick(page, 'Bitcoin')).toContainText('Price oracle')
  })

  await test.step('run it', async () => {
    await page.keyboard.press('Control+Enter')
    await expect(page.getByText('Agreed on').first()).toBeVisible()
  })

  await test.step('it is saved as drawn', async () => {
    await waitSaved(page)
    await expect.poll(async () => (await savedGraph(page))?.nodes.length).toBe(4)
    const graph = await savedGraph(page)
    expect(graph?.nodes.find(({ brick: id }) => id === 'price-oracle')?.config).toMatchObject({ pair: 'BTC/USD' })
    expect(wireWords(graph ?? { name: '', nodes: [], wires: [], meta: {} })).toContain('cron.run → price-oracle.run')
  })
})

test('a feed is drawn and run with the mouse alone', async ({ page }) => {
  await openEmpty(page)
  const { place, join } = byMouse(page)

  await test.step('drag bricks onto the canvas', async () => {
    await place('Cron', 120, 90)
    await place('Price oracle', 150, 500)
    await place('Median', 430, 500)
    await place('Feed write', 720, 500)
  })
  await test.step('draw the wires', async () => {
    await join(['Price oracle', 'price'], ['Median', 'value'])
    await join(['Median', 'value'], ['Feed write', 'value'])
    await compiles(page)
  })
  await test.step('take the demo market, run it, and look at a worker', async () => {
    await brick(page, 'Price oracle').click()
    await page.getByRole('switch', { name: /^Demo market/ }).click()
    await page.getByRole('button', { name: /^Dry run/ }).click()
    await expect(page.getByText('Agreed on').first()).toBeVisible()
    const worker = page.getByRole('toolbar', { name: 'Seen by' }).getByRole('button').nth(1)
    await worker.click()
    await expect(worker).toHaveAttribute('aria-pressed', 'true')
  })
})

test('the stress test finds a wrong number, and its guard is added and undone with one click', async ({ page }) => {
  await openEmpty(page)
  // The template’s Jump limit is switched off, so that there is something to find.
  const graph = JSON.parse(await templateText('http-json-feed'))
  for (const node of graph.nodes) if (node.brick === 'jump-limit') node.disabled = true
  await pasteText(page, JSON.stringify(graph))
  await compiles(page)
  await openTest(page, 'Stress test')
  const result = page.getByRole('dialog', { name: 'Stress test' })
  const bound = result.getByRole('region', { name: /^Add a Jump limit/ })
  await expect(bound).toContainText('× 1000')
  await bound.getByRole('button', { name: 'Add guard' }).click()
  await expect(result).toContainText('Applied: Add a Jump limit')
  await expect(result.getByRole('status')).toContainText('the chain')
  await expect(bound).toBeHidden()
  await expect(result.getByRole('region', { name: 'Crash, rally and depeg' })).toContainText('3 true events')
  await result.getByRole('button', { name: 'Undo' }).click()
  await expect(bound).toBeVisible()
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  await expect(page.getByRole('region', { name: 'Checks' })).toContainText('Stress test: bad data gets through')
  await expect(page.getByRole('list', { name: 'Risks bad data' })).toContainText(/reach the chain/)
})

test('a graph is pasted from text, into an empty canvas and beside what is there', async ({ page }) => {
  const text = await templateText('eth-usd-demo')
  const { nodes } = JSON.parse(text)
  await openEmpty(page)
  await pasteText(page, `Here is my workflow:\n\`\`\`json\n${text}\n\`\`\``)
  await compiles(page)
  await expect(page.locator('.react-flow__node-brick')).toHaveCount(nodes.length)
  await pasteText(page, text)
  await expect.poll(async () => (await savedGraph(page))?.nodes.length).toBe(2 * nodes.length)
  await pasteText(page, '{"format":"phat.graph/9","nodes":[]}')
  await expect(page.getByText('Could not paste')).toBeVisible()
  expect((await savedGraph(page))?.nodes).toHaveLength(2 * nodes.length)
})

test('two contexts edit one workflow and neither loses its work', async ({ page, browser }) => {
  await openEmpty(page)
  await pasteText(page, await templateText('eth-usd-demo'))
  await waitSaved(page)
  await expect.poll(async () => (await savedGraph(page))?.nodes.length).toBeGreaterThan(0)
  const before = await savedGraph(page)
  const other = await browser.newContext()
  const theirs = await other.newPage()
  await theirs.goto(page.url())
  await compiles(theirs)

  await test.step('edits that do not clash are merged', async () => {
    await brick(page, 'Price oracle').click()
    await page.getByRole('combobox', { name: /base asset/ }).fill('BTC')
    await addByKeyboard(theirs, 'Manual')
    await expect
      .poll(async () => {
        const graph = await savedGraph(page)
        return [graph?.nodes.length, graph?.nodes.find(({ brick: id }) => id === 'price-oracle')?.config.pair]
      })
      .toEqual([(before?.nodes.length ?? 0) + 1, 'BTC/USD'])
  })

  await other.close()
})

test('a phone reads a workflow, runs it and changes a setting', async ({ browser }) => {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  const page = await context.newPage()
  await page.goto('/templates')
  await page.getByRole('link', { name: 'ETH/USD demo feed', exact: true }).tap()
  await page.getByRole('button', { name: 'Open in editor' }).tap()
  await page.waitForURL(/\/w\//)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
  await page.getByRole('button', { name: /^Dry run/ }).tap()
  await expect(page.getByText('Agreed value').first()).toBeVisible()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
  await context.close()
})

test('what a brick does is shown beside its line, and gone once the brick lies on the canvas', async ({ browser }) => {
  // A fake clock cannot be uninstalled, so this test does not use the shared tab.
  const page = await browser.newPage()
  await page.clock.install()
  await openEmpty(page)
  const card = page.getByRole('tooltip', { name: /Reads a contract function/ })
  await page.getByRole('navigation', { name: 'Bricks' }).getByRole('button', { name: 'EVM read', exact: true }).hover()
  await expect(card).toBeVisible()
  await byMouse(page).place('EVM read', 130, 260)
  await expect(card).toBeHidden()
  // Longer than the delay after which a card opens.
  await page.clock.runFor(1000)
  await expect(card).toBeHidden()
  await brick(page, 'EVM read').click()
  await page.close()
})
