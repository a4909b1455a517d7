import type { Page } from '@playwright/test'
import { openTest } from '../../journeys/editor.fixture'
import { expect } from '../shared-steps'
import type { State } from '../state'

async function openBacktest(page: Page, template: string) {
  await page.goto(`/w/new?template=${template}`)
  await openTest(page, 'Backtest')
  return page.getByRole('dialog')
}

const dropFile = (page: Page, rows: readonly string[]) =>
  page
    .getByRole('dialog')
    .locator('input[type=file]')
    .setInputFiles({ name: 'prices.csv', mimeType: 'text/csv', buffer: Buffer.from(rows.join('\n')) })

/** Three days of a stablecoin that loses its peg twice, with five hours missing. */
const pegRows = Array.from({ length: 432 }, (_, at) => {
  const dip = [120, 330].reduce((sum, middle) => sum + 0.02 * Math.exp(-(((at - middle) / 9) ** 2)), 0)
  return `${new Date(Date.UTC(2026, 10, 2) + at * 600_000).toISOString()},${(1 + 0.0006 * Math.sin(at) - dip).toFixed(5)}`
}).toSpliced(200, 30)

/** The backtest sheet. */
export const backtestStates: readonly State[] = [
  {
    name: 'backtest',
    steps: async ({ page }) => {
      const sheet = await openBacktest(page, 'eth-usd-demo')
      await expect(sheet.getByText('Cost and worst gap')).toBeVisible()
    },
  },
  {
    name: 'backtest-applied',
    steps: async ({ page }) => {
      const sheet = await openBacktest(page, 'eth-usd-demo')
      await sheet.getByRole('button', { name: 'Estimate for a real chain' }).click()
      await sheet.getByLabel('Gas price').fill('2')
      await sheet.getByLabel('Coin price').fill('3000')
      await sheet.locator('summary', { hasText: 'All 50 settings' }).click()
      await sheet.getByRole('button', { name: /^Apply 0.5\s% or 1\sh/ }).click()
      await sheet.getByRole('radio', { name: 'Worst gap' }).click()
      await sheet.getByText('Feed and market').evaluate((heading) => heading.scrollIntoView())
    },
  },
  {
    name: 'backtest-alert',
    steps: async ({ page }) => {
      const sheet = await openBacktest(page, 'peg-lost')
      await dropFile(page, ['time,price', ...pegRows])
      await expect(sheet.getByText('It would have fired 2 times.')).toBeAttached()
    },
  },
  {
    name: 'backtest-question',
    steps: async ({ page }) => {
      const sheet = await openBacktest(page, 'eth-usd-feed')
      await dropFile(page, ['Date,Close', '03/04/2026,3120.5', '03/05/2026,3133.1'])
      await expect(sheet.getByRole('button', { name: /3 April/ })).toBeVisible()
    },
  },
  {
    name: 'backtest-unsupported',
    steps: async ({ page }) => {
      await expect((await openBacktest(page, 'http-json-feed')).getByRole('alert')).toContainText('Manual trigger')
    },
  },
]
