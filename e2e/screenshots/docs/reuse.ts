import { brick } from '../../journeys/editor.fixture'
import { waitUntilIdle } from '../product'
import type { Example } from '../reader'
import { expect, openWorkflowMenu } from '../shared-steps'

const TITLE = { position: { x: 60, y: 12 } }

export const follow: Example = async ({ page, label, button, save }) => {
  const dialog = page.getByRole('dialog')
  const dryRun = page.getByRole('region', { name: 'Dry run' })
  const fields = page.getByRole('region', { name: 'Settings', exact: true })
  const name = dialog.getByRole('textbox', { name: label('Name'), exact: true })

  await page.goto('/')
  await page
    .getByRole('link', { name: label('Templates'), exact: true })
    .first()
    .click()
  await page.waitForURL(/\/templates$/)
  await page
    .getByRole('link', { name: label('ETH/USD demo feed'), exact: true })
    .first()
    .click()
  await dryRun.getByText('The dry run passed').waitFor()
  await page.getByRole('combobox', { name: `${label('Pair')}, base asset` }).fill('BTC')
  await page.getByLabel(label('Threshold (%)'), { exact: true }).fill('0.25')
  await expect(dryRun).toContainText(/Would write.*BTC/)
  // The parent holds the form’s two columns.
  await save('public/docs/reuse-form.png', fields.locator('..'))

  await button('Open in editor').click()
  await page.getByText('Compiles', { exact: true }).waitFor()
  await brick(page, 'Price oracle').click(TITLE)
  await page.locator(`[aria-label="${label('Make parameter')}"][aria-description="${label('Min sources')}"]`).click()
  await name.waitFor()
  await save('public/docs/reuse-parameter.png', dialog)
  await dialog.getByRole('button', { name: label('Make parameter') }).click()

  await openWorkflowMenu(page)
  await page.getByRole('menuitem', { name: label('Add to templates…') }).click()
  await name.fill('Team price feed')
  await waitUntilIdle(page)
  await button('Add to templates').click()
  await dialog.getByRole('link', { name: label('Open the form') }).click()
  await dryRun.getByText('The dry run passed').waitFor()
  await expect(fields).toContainText(label('Min sources'))
  await save('public/docs/reuse-template.png', fields)
}
