import type { Example } from '../reader'

export const follow: Example = async ({ page, label, save }) => {
  const sheet = page.getByRole('dialog').last()
  const click = (name: string) => page.getByRole('button', { name, exact: true }).first().click()

  // The page starts from the trial of Getting started, so it does not quote the labels of these steps.
  await page.goto('/templates/eth-usd-demo')
  await click('Open in editor')
  await page.getByText('Compiles', { exact: true }).waitFor()
  for (const name of ['Deploy', 'Use a throwaway key', 'Sign and deploy']) await click(name)
  await page.getByRole('link', { name: label('Open the deployment') }).click()
  await page.waitForURL(/\/deployments\/0x/)

  await page.getByRole('link', { name: label('Go live'), exact: true }).click()
  await sheet.getByText('Which account owns the deployment?').waitFor()
  await save('public/docs/go-live-steps.png', sheet)
}
