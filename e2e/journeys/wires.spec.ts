import { randomUUID } from 'node:crypto'
import { expect, type Page } from '@playwright/test'
import { messagesAt } from '../receiver'
import { installTestWallet } from '../wallet/install-test-wallet'
import { brick, openEmpty, type SavedGraph, savedGraph, wireWords } from './editor.fixture'
import { test } from './test.fixture'

/** Answers the guide’s question. */
const answer = (page: Page, name: RegExp) => page.getByRole('region', { name: 'Guide' }).getByRole('button', { name }).click()

/** Adds a brick after the selected one, by a press in the list. */
async function add(page: Page, title: string) {
  await page.getByRole('navigation', { name: 'Bricks' }).getByRole('button', { name: title, exact: true }).click()
  await expect(brick(page, title)).toBeVisible()
}

/** The field of a setting of the selected brick. */
const field = (page: Page, name: string) => page.getByRole('complementary', { name: 'Settings' }).locator(`[data-field="${name}"]`)

/** The saved graph, once it has these wires. */
async function savedWith(page: Page, wires: readonly string[]): Promise<SavedGraph> {
  let graph: SavedGraph | undefined
  await expect
    .poll(async () => {
      graph = await savedGraph(page)
      return graph ? wireWords(graph) : []
    })
    .toEqual(expect.arrayContaining([...wires]))
  if (!graph) throw new Error('It was saved a moment ago.')
  return graph
}

test('a feed with a formula, drawn by mouse, writes what the formula gives', async ({ page }) => {
  await openEmpty(page)
  await page.getByRole('button', { name: /^At set times/ }).click()
  await answer(page, /^A price/)
  await page.getByRole('switch', { name: /^Demo market/ }).click()
  await add(page, 'Formula')
  await field(page, 'expression').locator('.cm-content').fill('value * 2')
  await answer(page, /^Their median/)
  await answer(page, /^Always/)
  await answer(page, /^A price feed/)
  await savedWith(page, ['price-oracle.price → formula.value', 'formula.result → median.value', 'median.value → feed-write.value'])
  await expect.poll(async () => (await savedGraph(page))?.nodes.find(({ id }) => id === 'formula')?.config.expression).toBe('value * 2')
  await expect(page.getByText('Compiles').first()).toBeVisible()

  await page
    .getByRole('button', { name: /^Dry run/ })
    .first()
    .click()
  await expect(page.getByText('Agreed on').first()).toBeVisible({ timeout: 60_000 })

  const graph = await savedGraph(page)
  const run = await (await page.request.post('/api/v1/dry-runs', { data: { graph } })).json()
  const amountOf = (value: { amount: string } | string) => Number(typeof value === 'string' ? value : value.amount)
  const written = Number(BigInt(`0x${run.report.slots[0].payload.slice(10, 74)}`)) / 1e8
  expect(written).toBeCloseTo(amountOf(run.agreed.median.value), 6)
  // Each worker looks at its own moment, and the demo market hardly moves from one to the next.
  expect(written / amountOf(run.steps['price-oracle'].outputs.price)).toBeCloseTo(2, 1)
})

test('an alert that was drawn by mouse fires once when a line is crossed', async ({ page, context }) => {
  const receiver = process.env.PHAT_E2E_RECEIVER
  test.skip(!receiver, 'The instance under test was started without a receiver.')
  const alertUrl = `http://${receiver}/${randomUUID()}`
  // Delivery is at least once, so messages with the same idempotency key count as one.
  const alerts = async () => [...new Map((await messagesAt(alertUrl)).map(({ idempotencyKey, body }) => [idempotencyKey, body])).values()]
  await installTestWallet(context, { uris: ['//Alerted'] })
  await test.step('draw it', async () => {
    await openEmpty(page)
    await page.getByRole('button', { name: /^Every so often/ }).click()
    await field(page, 'everyMs').locator('input').first().fill('0.25')
    await answer(page, /^A price/)
    await page.getByRole('switch', { name: /^Demo market/ }).click()
    await answer(page, /^Their median/)
    await answer(page, /^It crossed a limit/)
    // The demo market’s price lies above this line from the first run on.
    await field(page, 'upper').locator('input').fill('2')
    await field(page, 'lower').locator('input').fill('1')
    await add(page, 'Notify')
    await field(page, 'url').locator('input').fill(alertUrl)
    // What is deployed writes to a chain too: the price at which the line was crossed.
    await brick(page, 'Hysteresis').click()
    await add(page, 'Feed write')
    await savedWith(page, [
      ...['median.value → notify.value', 'hysteresis.turnedOn → notify.run'],
      ...['median.value → feed-write.value', 'hysteresis.turnedOn → feed-write.run'],
    ])
    await expect(page.getByText('Compiles').first()).toBeVisible()
  })

  await test.step('deploy it', async () => {
    await page.getByRole('button', { name: 'Deploy', exact: true }).click()
    const sheet = page.getByRole('dialog')
    await sheet.getByRole('button', { name: 'Connect wallet' }).click()
    await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
    await sheet.getByRole('link', { name: 'Open the deployment' }).click()
    await page.waitForURL(/\/deployments\/0x/)
  })

  await test.step('it fires once, and stays silent while the price stays above', async () => {
    await expect.poll(alerts).toHaveLength(1)
    const deployment = new URL(page.url()).pathname.split('/').at(-1)
    const silent = async () => (await (await page.request.get(`/api/v1/runs?deployment=${deployment}&status=skipped`)).json()).runs.length
    await expect.poll(silent, { timeout: 90_000 }).toBeGreaterThanOrEqual(2)
    expect(await alerts()).toEqual([expect.stringContaining('The agreed value is')])
  })
  await page.getByRole('button', { name: 'Pause' }).click()
  await expect(page.getByRole('button', { name: 'Resume' })).toBeVisible()
})
