import { brick } from '../../journeys/editor.fixture'
import { draftSentence, type Example } from '../reader'
import { expect } from '../shared-steps'

export const follow: Example = async (reader) => {
  const { page, label, button, save } = reader
  const dialog = page.getByRole('dialog')
  async function openTest(name: string) {
    await button('More tests').click()
    await page.getByRole('menuitem', { name: label(name) }).click()
  }

  await draftSentence(reader, 'Write $.price')
  await dialog.getByText('The workflow would write to the chain').waitFor()
  await button('Open in the editor').click()
  await page.getByText('Compiles', { exact: true }).waitFor()

  await openTest('Stress test')
  const guards = dialog.getByRole('button', { name: label('Add guard') })
  await guards.nth(1).waitFor()
  await save('public/docs/testing-stress.png', dialog)
  await guards.first().click()
  await expect(guards).toHaveCount(1)
  await guards.click()
  await dialog.getByText(/^None of \d+ corrupted responses/).waitFor()
  await save('public/docs/testing-guarded.png', dialog)
  await dialog.getByRole('button', { name: 'Close' }).click()

  await openTest('Backtest')
  await button('Estimate for a real chain').click()
  await dialog.getByLabel(label('Gas price')).fill('2')
  await dialog.getByLabel(label('Coin price')).fill('3000')
  await dialog.getByText('US dollars per month').waitFor()
  await save('public/docs/testing-backtest.png', dialog)
  // A transparent layer over the chart takes the click, and picks the nearest point.
  await dialog.locator('[data-setting="1\u00a0% or 1\u00a0h"]').click({ force: true })
  await button('Done').click()

  await button('Deploy').click()
  await button('Use a throwaway key').click()
  await button('Sign and deploy').click()
  await page.getByRole('link', { name: label('Open the deployment') }).click()
  await page.waitForURL(/\/deployments\/0x/)
  await page.getByText(label('Settled'), { exact: true }).filter({ visible: true }).first().waitFor()

  await page.goBack()
  await page.getByText('Compiles', { exact: true }).waitFor()
  await brick(page, 'JSON select').click({ position: { x: 60, y: 12 } })
  await page.getByLabel(label('Path'), { exact: true }).fill('$.prices')
  await page.keyboard.press('Tab')
  await button('Deploy').click()
  await button('Compare').click()
  const rehearsal = dialog.getByRole('region', { name: 'Rehearsal' })
  await rehearsal.getByText('After: new version').first().waitFor()
  await save('public/docs/testing-rehearsal.png', rehearsal)
}
