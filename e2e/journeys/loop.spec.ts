import { expect, type Locator, type Page } from '@playwright/test'
import { bricksCalled, byMouse, openEmpty } from './editor.fixture'
import { test } from './test.fixture'

/** The field of a setting of the selected brick. */
const field = (page: Page, name: string) => page.getByRole('complementary', { name: 'Settings' }).locator(`[data-field="${name}"]`)

/** Takes one of the choices of a setting. */
async function choose(page: Page, name: string, choice: string) {
  await field(page, name).getByRole('combobox').click()
  await page.getByRole('option', { name: choice, exact: true }).click()
}

/** Has an EVM read call a function of the sample token; contract and function are picked from lists. */
async function readToken(page: Page, read: Locator, name: string) {
  await read.click()
  await choose(page, 'mode', 'call')
  await field(page, 'contract').getByRole('combobox').click()
  await page.getByRole('option', { name: /^Sample token/ }).click()
  await field(page, 'function').getByRole('button', { name: 'From an ABI' }).click()
  await page.getByRole('button', { name: new RegExp(`^${name}\\b`) }).click()
}

test('from an empty canvas, by mouse, a loop adds up the balances of 40 addresses', async ({ page }) => {
  await openEmpty(page)
  const { place, join } = byMouse(page)
  const reads = bricksCalled(page, 'EVM read')
  const holders = reads.filter({ hasText: 'holders()' })
  const balance = reads.filter({ hasText: 'balanceOf()' })
  const fresh = reads.filter({ hasText: 'the block' })

  await test.step('read who holds the sample token', async () => {
    await place('Manual', 280, 325)
    // Eight bricks beside the settings: smaller, they stand clear of each other and of the canvas’ edge, where it moves.
    for (let n = 0; n < 2; n++) await page.getByRole('button', { name: 'Zoom out' }).click()
    await place('EVM read', 130, 260)
    await readToken(page, fresh, 'holders')
  })
  await test.step('read the balance of each in a loop', async () => {
    await place('Loop', 440, 70)
    await place('EVM read', 440, 260)
    await readToken(page, fresh, 'balanceOf')
    await field(page, 'decimals').locator('input').fill('18')
    await place('Collect', 680, 70)
    await join([holders, 'value'], ['Loop', 'value'])
    await join(['Loop', 'item'], [balance, 'owner'])
    await join([balance, 'value'], ['Collect', 'value'])
  })
  await test.step('agree on their sum, and write it', async () => {
    await place('List', 130, 500)
    await bricksCalled(page, 'List').click()
    await choose(page, 'operation', 'sum')
    await place('Median', 440, 500)
    await place('Feed write', 680, 500)
    await join(['Collect', 'value'], ['List', 'value'])
    await join(['List', 'value'], ['Median', 'value'])
    await join(['Median', 'value'], ['Feed write', 'value'])
    await expect(page.getByText('Compiles').first()).toBeVisible()
  })
  await test.step('run it', async () => {
    // Workers read the last block of the minute before, and on a new chain the token may be younger.
    await expect(async () => {
      await page
        .getByRole('button', { name: /^Dry run/ })
        .first()
        .click()
      // Holder n of 40 has n × 12.5 tokens.
      await expect(page.getByText(/\b10,?250(?:\.0+)?\b/).first()).toBeVisible({ timeout: 30_000 })
    }).toPass({ timeout: 240_000 })
  })
  await test.step('see what the loop read for each address', async () => {
    await balance.click()
    const items = page.getByRole('table', { name: 'Each item of the loop' })
    await expect(items.getByRole('row')).toHaveCount(41)
    await expect(items.getByRole('row').nth(3)).toContainText('37.5')
    await items.getByRole('button', { name: 'Show all values of item 3', exact: true }).click()
    await expect(page.getByText('Item 3 of 40')).toBeVisible()
  })
})
