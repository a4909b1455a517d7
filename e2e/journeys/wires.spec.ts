import { expect } from '@playwright/test'
import { openEmpty, savedGraph, startGuide } from './editor.fixture'
import { add, answer, field, savedWith } from './guide.fixture'
import { test } from './test.fixture'

test('a feed with a formula, drawn by mouse, writes what the formula gives', async ({ page }) => {
  await openEmpty(page)
  await startGuide(page)
  await page.getByRole('button', { name: /^At set times/ }).click()
  await answer(page, /^A price/)
  await page.getByRole('button', { name: 'More settings' }).click()
  await page.getByRole('switch', { name: /^Demo market/ }).click()
  await add(page, 'Formula')
  await field(page, 'expression').locator('.cm-content').fill('value * 2')
  await answer(page, /^Their median/)
  await answer(page, /^Always/)
  await page.getByRole('textbox', { name: /^Feed name/ }).fill('Doubled')
  await answer(page, /^A price feed/)
  await savedWith(page, ['price-oracle.price → formula.value', 'formula.result → median.value', 'median.value → feed-write.value'])
  await expect.poll(async () => (await savedGraph(page))?.nodes.find(({ id }) => id === 'formula')?.config.expression).toBe('value * 2')
  await expect(page.getByText('Compiles').first()).toBeVisible()

  await page
    .getByRole('button', { name: /^Dry run/ })
    .first()
    .click()
  await expect(page.getByText('Agreed on').first()).toBeVisible()

  const graph = await savedGraph(page)
  const run = await (await page.request.post('/api/v1/dry-runs', { data: { graph } })).json()
  const amountOf = (value: { amount: string } | string) => Number(typeof value === 'string' ? value : value.amount)
  const written = Number(BigInt(`0x${run.report.slots[0].payload.slice(10, 74)}`)) / 1e8
  expect(written).toBeCloseTo(amountOf(run.agreed.median.value), 6)
  // Each worker looks at its own moment, and the demo market hardly moves from one to the next.
  expect(written / amountOf(run.steps['price-oracle'].outputs.price)).toBeCloseTo(2, 1)
})
