import { expect, type Page } from '@playwright/test'
import { brick, openTest, SAVED, savedGraph } from './editor.fixture'
import { test } from './test.fixture'

test('a backtest from the deploy sheet applies the point that is clicked, and replays a dropped CSV file', async ({ page }) => {
  await page.goto('/w/new?template=eth-usd-demo')
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  await page.getByRole('button', { name: 'Run backtest' }).click()
  const sheet = page.getByRole('dialog', { name: /^Backtest/ })
  await sheet.getByRole('radio', { name: 'Day' }).click()
  await expect(sheet).toContainText('1,440 values, 1,440 runs')

  await sheet.getByRole('button', { name: 'Estimate for a real chain' }).click()
  await sheet.getByLabel('Gas price').fill('2')
  await sheet.getByLabel('Coin price').fill('3000')
  await expect(sheet).toContainText('US dollars per month')
  // A transparent layer over the chart takes the click, and picks the nearest point.
  await sheet.locator('[data-setting="1\u00a0% or 1\u00a0h"]').click({ force: true })
  await expect(sheet.getByRole('status')).toContainText(/Applied 1\s%/)
  await sheet.locator('summary', { hasText: 'All 50 settings' }).click()
  await sheet.getByRole('button', { name: /^Apply 0.5\s% or 6\sh/ }).click()
  await expect
    .poll(async () => (await savedGraph(page))?.nodes.find(({ brick }) => brick === 'deviation')?.config)
    .toEqual({ percent: '0.5', heartbeatMs: 21_600_000 })

  const rows = [
    'Zeit;Preis',
    '03.04.2026 10:00;3.000,50',
    '03.04.2026 10:01;3.100,00',
    '03.04.2026 10:02;3.100,00',
    '03.04.2026 10:09;3.100,00',
  ]
  await sheet.locator('input[type=file]').setInputFiles({ name: 'eth.csv', mimeType: 'text/csv', buffer: Buffer.from(rows.join('\r\n')) })
  await sheet.getByRole('button', { name: /3 April/ }).click()
  await expect(sheet).toContainText('The history has 1 gap, 6\u00a0min in all.')
  await expect(sheet).toContainText(/Writes in this history\s*2/)

  await sheet.getByRole('button', { name: 'Restore' }).click()
  await expect(sheet.getByRole('status')).toContainText(/The workflow has 0.1\s% or 5\smin/)

  await sheet.getByRole('button', { name: 'Back to deploying' }).click()
  await expect(page.getByRole('dialog', { name: /^Deploy/ })).toBeVisible()
})

test('an open backtest follows edits from another tab', async ({ page, context }) => {
  const { id } = await (await page.request.post('/api/v1/workflows', { data: { template: 'eth-usd-demo' } })).json()
  async function open(tab: Page) {
    await tab.goto(`/w/${id}`)
    await expect(tab.getByText(SAVED)).toBeVisible()
    return tab
  }
  await open(page)
  await openTest(page, 'Backtest')
  const sheet = page.getByRole('dialog', { name: /^Backtest/ })
  await sheet.getByRole('radio', { name: 'Day' }).click()
  await expect(sheet).toContainText('1,440 values, 1,440 runs')

  const other = await open(await context.newPage())
  // This threshold is not in the grid.
  await brick(other, 'Deviation').click()
  await other.getByLabel('Deviation threshold', { exact: true }).fill('0.37')
  await other.keyboard.press('Tab')
  await expect(sheet).toContainText(/Deviation threshold\s*0.37\s%/)
  await expect(sheet.getByRole('status')).toContainText(/The workflow has 0.37\s%/)

  await brick(other, 'Cron').click()
  await other.getByRole('combobox', { name: 'Minutes between runs' }).click()
  const quoted = page.waitForRequest((request) => /quote/.test(request.url()) && (request.postData() ?? '').includes('*/5'))
  await other.getByRole('option', { name: /^5\smin/ }).click()
  await expect(sheet).toContainText('1,440 values, 288 runs')
  // The edit could have changed the writes or their targets, so the new graph is priced.
  await quoted
  await sheet.getByRole('button', { name: 'Estimate for a real chain' }).click()
  await expect(sheet.getByLabel('Gas price')).not.toHaveValue('')
})
