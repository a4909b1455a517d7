import { deployWithThrowawayKey, waitForHealthyFeed } from '../deployment-steps'
import { dryRun, type Example } from '../reader'

export const follow: Example = async (reader) => {
  const { page, label, button, save } = reader

  // At this width, a page is about as wide as the manual shows it.
  await page.setViewportSize({ width: 900, height: 610 })
  await page.goto('/chain')
  await button('Start local Asset Hub').click()
  await page.getByRole('form', { name: label('Send test tokens') }).waitFor()
  await save('public/docs/polkadot-chain.png')

  await page.setViewportSize({ width: 1440, height: 900 })
  await page.goto('/w/new?template=local-issuance')
  await dryRun(reader)
  await save('public/docs/polkadot-dry-run.png', page.locator('.react-flow'))

  await deployWithThrowawayKey(reader)
  await page.setViewportSize({ width: 900, height: 690 })
  // Opening the account takes several blocks, and each block executes a real runtime.
  await page
    .getByRole('row')
    .filter({ hasText: label('Settled') })
    .waitFor({ timeout: 600_000 })
  await waitForHealthyFeed(page)
  await save('public/docs/polkadot-deployment.png')

  await page.getByRole('tab', { name: label('Integration') }).click()
  await page.getByRole('tab', { name: label('polkadot-js') }).click()
  await save(
    'public/docs/polkadot-script.png',
    page.locator('section', { has: page.getByRole('tabpanel', { name: 'polkadot-js' }) }).last(),
  )
}
