import { waitUntilIdle } from '../product'
import { dryRun, type Example } from '../reader'
import { expect, openWorkflowMenu, waitForStressTest } from '../shared-steps'

export const follow: Example = async (reader) => {
  const { page, label, button, save } = reader
  const answer = (name: string) =>
    page
      .getByRole('button')
      .filter({ has: page.getByText(label(name), { exact: true }) })
      .first()

  await page.goto('/')
  await waitUntilIdle(page)
  await button('New workflow').click()
  await page.waitForURL(/\/w\//)
  await button('Build step by step').click()
  await openWorkflowMenu(page)
  await page.getByRole('menuitem', { name: label('Rename…') }).click()
  await page.getByRole('dialog').getByLabel('Name', { exact: true }).fill('ETH/USD feed')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await answer('At set times').waitFor()
  await save('public/docs/empty-canvas.png')

  for (const name of ['At set times', 'A price', 'Their median', 'It moved, or time is up', 'A price feed']) await answer(name).click()
  await page.getByRole('group', { name: /^Price oracle,/ }).click({ position: { x: 60, y: 12 } })
  await page.getByRole('switch', { name: label('Demo market') }).click()
  await dryRun(reader)
  await save('public/docs/dry-run.png')

  await button('Deploy').click()
  await button('Use a throwaway key').click()
  await expect(page.getByRole('region', { name: 'Text to sign' })).toContainText('Phat Bricks')
  await expect(page.getByRole('dialog').locator('[aria-busy="true"]')).toHaveCount(0)
  await waitForStressTest(page)
  await save('public/docs/deploy-sheet.png')

  await button('Sign and deploy').click()
  await page.getByRole('link', { name: label('Open the deployment') }).click()
  await page.waitForURL(/\/deployments\/0x/)
  await page.locator('[data-feed-value]').waitFor()
  await page.getByText(label('Settled'), { exact: true }).first().waitFor()
  // The statistics are polled, so they include the write a few seconds after the list of runs does.
  await page.getByText('Gas per day').first().waitFor()
  await save('public/docs/deployment.png')

  await page
    .getByRole('link', { name: /^Run 1\b|^1$/ })
    .first()
    .click()
  await page.getByRole('heading', { name: 'Verified in this browser' }).waitFor()
  // The window ends below the proof.
  await page.setViewportSize({ width: 1440, height: 886 })
  await save('public/docs/run.png')
}
