import { expect, type Locator } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { serveSource } from '../receiver'
import { openEmpty } from './editor.fixture'
import { test } from './test.fixture'

const address = (byte: string) => `0x${byte.repeat(20)}`
const [SAFE, TOKEN, ADA, BOB] = [address('5a'), address('70'), address('a1'), address('b2')]

test('“pay each address in this API’s list once, then tell me” is built, confirmed and dry-run in at most 25 actions', async ({ page }) => {
  const url = await serveSource({
    payouts: [
      { id: 'inv-7', address: ADA, amount: '$120' },
      { id: 'inv-8', address: BOB, amount: '$75.50' },
      { id: 'inv-9', address: BOB, amount: '¥500' },
    ],
  })
  await openEmpty(page)
  // Each click and each filled field counts as one action.
  let count = 0
  const act = (action: Promise<void>) => action.then(() => void count++)
  const [palette, settings] = [page.getByRole('navigation', { name: 'Bricks' }), page.getByRole('complementary', { name: 'Settings' })]
  async function add(title: string) {
    await act(palette.getByRole('button', { name: title, exact: true }).first().click())
    await expect(settings.getByRole('heading', { name: title, exact: true })).toBeVisible()
  }
  const field = (name: string) => settings.getByLabel(name, { exact: true }).and(page.locator('input, [role=textbox]'))
  // A new brick keeps taking the focus until the user presses something.
  const type = (input: Locator, text: string) => act(input.click().then(() => input.fill(text)))
  const fill = (name: string, text: string) => type(field(name), text)

  await add('Interval')
  await add('HTTP fetch')
  await fill('URL', url)
  await add('JSON select')
  await type(settings.locator('.cm-content'), '$.payouts')
  await act(settings.getByRole('combobox', { name: 'Read as' }).click())
  await act(page.getByRole('option', { name: /^json$/i }).click())
  await add('Identical')
  await type(palette.getByRole('textbox'), 'pay')
  await add('Safe calls')
  await expect(settings.getByRole('switch', { name: 'For each item of a list' })).toBeChecked()
  await fill('Safe', SAFE)
  await fill('Job name', 'Payouts')
  await fill('Id field', 'id')
  await fill('Token', TOKEN)
  await fill('Token decimals', '6')
  await fill('Recipient', 'address')
  await fill('Allowance', '1000')
  expect(await findSeriousViolations(page)).toEqual([])
  await act(settings.getByRole('button', { name: 'Confirm the source' }).click())
  const dialog = page.getByRole('dialog')
  await act(dialog.getByRole('button', { name: 'USD (2 of 3 rows)' }).click())
  await expect(dialog.getByRole('row', { name: /inv-9/ })).toContainText('It is in “¥”, but the list was confirmed in USD.')
  expect(await findSeriousViolations(page)).toEqual([])
  await act(dialog.getByRole('button', { name: 'Confirm', exact: true }).click())
  await expect(settings).toContainText('1 USD is paid as 1 unit.')
  await add('Notify')
  await fill('URL', 'https://hooks.example.org/payouts')
  await act(
    page
      .getByRole('button', { name: /^Dry run/ })
      .first()
      .click(),
  )

  await expect(page.getByText(/^Paid 2 items/)).toBeVisible()
  expect(count).toBeLessThanOrEqual(25)
  await page.getByRole('tab', { name: 'Call data' }).click()
  await expect(page.getByRole('list', { name: 'Calls from the Safe' }).getByRole('listitem')).toHaveText([
    `Send 120 of the token ${TOKEN} to ${ADA}`,
    `Send 75.5 of the token ${TOKEN} to ${BOB}`,
  ])

  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  const targets = page.getByRole('dialog').getByRole('list', { name: /: safe-calls$/ })
  await expect(targets).toContainText(SAFE)
  await expect(targets.getByRole('combobox')).toHaveCount(0)
  await expect(page.getByRole('dialog')).toContainText(`${SAFE} is not a Safe`)
})
