import { cardOf, deployWithThrowawayKey, waitForHealthyFeed } from '../deployment-steps'
import { waitUntilIdle } from '../product'
import type { Example } from '../reader'

export const follow: Example = async (reader) => {
  const { page, label, button, save } = reader
  const settings = page.getByRole('complementary', { name: 'Settings' })
  async function answer(...names: string[]) {
    for (const name of names) await page.getByRole('button', { name: new RegExp(`^${label(name)}`) }).click()
  }
  async function pick(field: string, option: string) {
    await page.getByRole('combobox', { name: field, exact: true }).click()
    await page.getByRole('option', { name: new RegExp(`^${option}`) }).click()
  }

  await page.setViewportSize({ width: 1200, height: 800 })
  await page.goto('/workflows')
  await waitUntilIdle(page)
  await button('New workflow').click()
  await page.waitForURL(/\/w\//)
  await answer('Build step by step', 'When something happens on a chain', 'A contract emits an event')
  await pick(label('Contract'), label('Sample token'))
  await settings.getByLabel(label('Decimals'), { exact: true }).fill('18')
  await settings.getByRole('button', { name: `${label('Add')} to ${label('Filter')}` }).click()
  await pick('Filter 1, name', 'value')
  await settings.locator('[data-field="where"] [data-part="value"]').fill('>= 100')
  await save('public/docs/chain-triggers-settings.png')

  await answer('Nothing more', 'Always')
  await page.getByRole('textbox', { name: /^Feed name/ }).fill('Last transfer')
  await answer('A price feed', 'Dry run it')
  await page.getByText('Started with a sample event').waitFor()
  await save('public/docs/chain-triggers-dry-run.png', page.locator('.react-flow'))

  await deployWithThrowawayKey(reader)
  // At this width, a card is about as wide as the manual shows it.
  await page.setViewportSize({ width: 900, height: 730 })
  const samples = cardOf(page, label('Sample contracts'))
  for (const amount of ['50', '250']) {
    await samples.getByLabel(label('Tokens to mint')).fill(amount)
    await Promise.all([page.waitForResponse(/sample-events$/), button('Emit Transfer').click()])
    await samples.getByText('Emitted in block').waitFor()
  }
  const run = page.getByRole('row').filter({ hasText: label('Settled') })
  await run.waitFor()
  await waitForHealthyFeed(page)
  await page.evaluate(() => scrollTo(0, 0))
  await save('public/docs/chain-triggers-deployment.png')

  await run.getByRole('link').click()
  await save('public/docs/chain-triggers-run.png', cardOf(page, label('Triggered by')))
}
