import { expect } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { brick } from './editor.fixture'
import { test } from './test.fixture'

test('a table of pairs is filled in a template’s form, edited by keyboard, and dry-run row by row', async ({ page }) => {
  const cell = (name: string) => page.getByRole('textbox', { name, exact: true })
  await page.goto('/templates/price-feeds-demo')
  await cell('Add to Pairs').evaluate((field) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', 'atom/usd\t1 %\t10 min\nBTC/USD\nNOSUCH/USD\n')
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  })
  await expect(page.getByText('Added 2 rows. BTC/USD is already listed')).toBeVisible()
  await page.getByRole('button', { name: 'Open in editor' }).click()
  await page.waitForURL(/\/w\//)

  await expect(brick(page, 'Price feeds')).toContainText('22 rows')
  await brick(page, 'Price feeds').click({ position: { x: 60, y: 20 } })
  await expect(cell('Heartbeat, row 21')).toHaveValue('10 min')
  await expect(cell('Heartbeat, row 1')).toHaveAttribute('placeholder', '5 min')
  await cell('Pair, row 2').fill('btc/usd')
  await page.keyboard.press('Enter')
  await expect(cell('Pair, row 3')).toBeFocused()
  await expect(cell('Pair, row 2')).toHaveAttribute('aria-invalid', 'true')
  expect(await findSeriousViolations(page)).toEqual([])
  await page.getByRole('button', { name: /^Row 2 repeats “BTC\/USD” of row 1/ }).click()
  for (const key of ['Tab', 'Tab', 'Tab', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key)
  await expect(cell('Pair, row 2')).toHaveValue('SOL/USD')
  await expect(page.getByText('Compiles')).toBeVisible()

  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(brick(page, 'Price feeds')).toContainText('NOSUCH/USD failed')
  await brick(page, 'Price feeds').click({ position: { x: 40, y: 15 } })
  const results = page.getByRole('list', { name: 'Dry run by row' }).getByRole('listitem')
  await expect(results).toHaveCount(21)
  await expect(results.first()).toContainText(/NOSUCH\/USD.*failed/)
  await expect(results.last()).toContainText(/ATOM\/USD.*passed.*\d/)
})
