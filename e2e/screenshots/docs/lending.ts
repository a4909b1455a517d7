import { cardOf } from '../deployment-steps'
import type { Example } from '../reader'

export const follow: Example = async ({ page, label, button, save }) => {
  const dialog = page.getByRole('dialog')

  // The page’s template reads real exchanges. Its demo version needs no internet, and the sheet asks the same question.
  await page.goto('/w/new?template=eth-usd-demo')
  await page.getByText('Compiles', { exact: true }).waitFor()
  for (const name of ['Deploy', 'Use a throwaway key']) await button(name).click()
  await dialog.getByRole('heading', { name: label('Advanced') }).click()
  await dialog.getByRole('radio', { name: label('Aave v3') }).click()
  await save('public/docs/lending-consumer.png', cardOf(page, label('Consumer')))
}
