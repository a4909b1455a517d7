import { deployWithThrowawayKey } from '../deployment-steps'
import { answerGuide, startGuide } from '../editor-steps'
import type { Example } from '../reader'

export const follow: Example = async (reader) => {
  const { page, label, save } = reader
  const dialog = page.getByRole('dialog')

  await startGuide(reader, 'At an interval', 'A URL or a token’s address')
  await dialog.getByRole('button', { name: label('Use the demo token') }).click()
  await dialog.getByText('WETH counts as ETH.').waitFor()
  await save('public/docs/token-price-sources.png', dialog)

  await dialog.getByRole('button', { name: /^Add \d sources$/ }).click()
  await answerGuide(reader, 'It moved, or time is up', 'A price feed')
  await deployWithThrowawayKey(reader)
  await page.locator('[data-feed-value]').waitFor()
}
