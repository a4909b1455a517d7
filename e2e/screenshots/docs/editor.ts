import { brick } from '../../journeys/editor.fixture'
import type { Example } from '../reader'
import { expect, waitForStressTest } from '../shared-steps'

export const follow: Example = async ({ page, label, button, save }) => {
  const dryRun = page.getByRole('button', { name: new RegExp(`^${label('Dry run')}`) }).first()
  const select = (title: string) => brick(page, label(title)).click({ position: { x: 60, y: 12 } })
  async function set(name: string, value: string) {
    await page.getByLabel(label(name), { exact: true }).fill(value)
    await page.keyboard.press('Tab')
  }

  await page.goto('/templates')
  await page.getByRole('link', { name: label('ETH/USD demo feed'), exact: true }).click()
  await button('Open in editor').click()
  await page.getByText('Compiles', { exact: true }).waitFor()

  await page.locator('.react-flow__edge[data-id*="oracle"][data-id*="agree"]').click({ button: 'right' })
  await page.getByRole('menuitem', { name: label('Insert a brick here…') }).click()
  await page.getByRole('combobox').last().fill('bound')
  await page.getByRole('option', { name: /^Bound/ }).waitFor()
  await page.keyboard.press('Enter')
  await select('Bound')
  await save('public/docs/editor-insert.png')

  await set('Min', '1000')
  await set('Max', '2000')
  await dryRun.click()
  await page.getByText(label('Refused'), { exact: true }).first().waitFor()
  await save('public/docs/editor-refused.png')

  await select('Bound')
  await set('Max', '10000')
  await dryRun.click()
  await page.getByText('Agreed on').first().waitFor()

  const sheet = page.getByRole('dialog')
  await button('Deploy').click()
  await button('Use a throwaway key').click()
  await button('Sign and deploy').click()
  await sheet.getByRole('link', { name: 'Open the deployment' }).waitFor()
  await page.keyboard.press('Escape')
  await expect(sheet).toHaveCount(0)

  await select('Feed write')
  await set('Decimals', '2')
  await page.getByText(label('Undeployed changes')).waitFor()
  await button('Deploy').click()
  await sheet.getByRole('checkbox', { name: label('I accept this') }).waitFor()
  await waitForStressTest(page)
  await expect(sheet.locator('[aria-busy="true"]')).toHaveCount(0)
  await save('public/docs/editor-upgrade.png', sheet)
}
