import { cardOf, deployWithThrowawayKey } from '../deployment-steps'
import type { Example } from '../reader'

export const follow: Example = async (reader) => {
  const { page, label, button, save } = reader

  // The editor does not zoom out far enough to fit this template into a smaller window.
  await page.setViewportSize({ width: 1760, height: 1000 })
  await page.goto('/w/new?template=functions-request')
  await page.getByText('Compiles', { exact: true }).waitFor()
  await save('public/docs/chainlink-workflow.png', page.locator('.react-flow'))

  await deployWithThrowawayKey(reader)
  // At this width, a card is about as wide as the manual shows it.
  await page.setViewportSize({ width: 900, height: 900 })
  const created = page.getByText(label('Created'), { exact: true })
  await button('Send sample request').waitFor()
  await save('public/docs/chainlink-router.png', page.locator('section', { has: created }).last())

  await button('Send sample request').click()
  const requests = cardOf(page, label('Requests'))
  await requests.getByRole('row').getByText(label('Answered'), { exact: true }).waitFor()
  await save('public/docs/chainlink-request.png', requests)

  await page.goto('/chain')
  await button('Show samples').click()
  const consumer = page.getByRole('region', { name: label('Sample Functions consumer') })
  await consumer.getByText(label('Last price')).waitFor()
  await save('public/docs/chainlink-consumer.png', consumer)
}
