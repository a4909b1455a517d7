import { waitUntilIdle } from '../product'
import type { Example } from '../reader'

export const follow: Example = async ({ page, label, button, save }) => {
  const dialog = page.getByRole('dialog')

  await page.setViewportSize({ width: 1200, height: 920 })
  await page.goto('/w/new')
  await waitUntilIdle(page)
  for (const name of ['Build step by step', 'Pay a list']) await page.getByRole('button', { name: new RegExp(`^${label(name)}`) }).click()
  await button('Use the demo list').click()
  for (const [role, column] of Object.entries({ id: 'id', recipient: 'address', amount: 'amount' }))
    await dialog.getByRole('button', { name: `${label(`Use as ${role}`)}: ${column}`, exact: true }).click()
  await dialog.getByLabel(label('Allowance per day')).waitFor()
  await save('public/docs/payments-guide.png', dialog)

  for (const name of ['Confirm', 'Deploy', 'Use a throwaway key', 'Sign and deploy', 'Use a test Safe', 'Start the first run'])
    await button(name).click()
  await dialog.getByRole('link', { name: label('Open the deployment') }).click()
  // At this width, a card is about as wide as the manual shows it.
  await page.setViewportSize({ width: 900, height: 900 })
  const tab = label('Payments')
  await page.getByRole('tab', { name: tab }).click()
  await page
    .getByRole('region', { name: label('Total paid') })
    .getByText('435.5 TEST')
    .waitFor()
  await save('public/docs/payments-statement.png', page.getByRole('tabpanel', { name: tab }))
}
