import { expect, type Page } from '@playwright/test'
import { brick } from './editor.fixture'

/**
 * Builds the manual’s first workflow from the list of workflows, and ends in the dry run that tries 60. `label` fails for a label that the
 * manual does not quote.
 */
export async function buildRainPayout(page: Page, label: (name: string) => string): Promise<void> {
  const button = (name: string) => page.getByRole('button', { name: label(name), exact: true }).first()
  const add = (title: string) =>
    page
      .getByRole('navigation', { name: 'Bricks' })
      .getByRole('button', { name: label(title), exact: true })
      .click()
  const result = page.getByRole('region', { name: 'Result of the dry run' })

  await button('New workflow').click()
  await add('HTTP fetch')
  await expect(page.getByRole('textbox', { name: 'URL', exact: true })).toBeFocused()
  await page.keyboard.insertText('https://market.demo.invalid/weather')
  await page.keyboard.press('Enter')
  await page
    .getByRole('region', { name: 'Response' })
    .getByRole('button', { name: /^rainfall_mm/ })
    .click()
  await expect(brick(page, 'rainfall_mm')).toBeVisible()

  await add('Condition')
  await expect(page.getByRole('textbox', { name: 'Compared with' })).toBeFocused()
  await page.keyboard.type('50')

  await add('Contract write')
  await button('From an ABI').click()
  await page
    .getByRole('region', { name: label('Sample payout') })
    .getByRole('button', { name: /^payout/ })
    .click()
  await page
    .getByRole('radiogroup', { name: label('How often?') })
    .getByRole('radio', { name: label('Only once') })
    .click()
  for (const title of ['Interval', 'Median']) await expect(brick(page, label(title))).toBeAttached()

  await button('Dry run').click()
  await expect(result).toContainText('12.4 is not above 50, so nothing is called.')
  await result.getByRole('textbox', { name: label('Try another value') }).fill('60')
  await page.keyboard.press('Enter')
  await expect(result).toContainText('60 is above 50, so it would call payout().')
}
