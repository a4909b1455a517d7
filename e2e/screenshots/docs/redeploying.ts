import { brick } from '../../journeys/editor.fixture'
import { openDemoFeed } from '../editor-steps'
import type { Example } from '../reader'
import { expect, waitForStressTest } from '../shared-steps'

export const follow: Example = async (reader) => {
  const { page, label, button, save } = reader
  const sheet = page.getByRole('dialog')

  await openDemoFeed(reader)
  for (const name of ['Deploy', 'Use a throwaway key', 'Sign and deploy']) await button(name).click()
  await sheet.getByRole('link', { name: 'Open the deployment' }).waitFor()
  await page.keyboard.press('Escape')
  await expect(sheet).toHaveCount(0)

  await brick(page, label('Feed write')).click({ position: { x: 60, y: 12 } })
  await page.getByLabel(label('Decimals'), { exact: true }).fill('2')
  await page.keyboard.press('Tab')
  await page.getByText(label('Undeployed changes')).waitFor()
  await button('Deploy').click()
  await sheet.getByRole('checkbox', { name: label('I accept this') }).waitFor()
  await waitForStressTest(page)
  await expect(sheet.locator('[aria-busy="true"]')).toHaveCount(0)
  // The sheet is as high as the window, and ends below the changes.
  await page.setViewportSize({ width: 1440, height: 812 })
  await save('public/docs/editor-upgrade.png', sheet)
}
