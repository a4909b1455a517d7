import { deployWithThrowawayKey } from '../deployment-steps'
import { draftSentence, type Example } from '../reader'

export const follow: Example = async (reader) => {
  const { page, label, button, save, serve } = reader
  const dialog = page.getByRole('dialog').last()
  const health = (name: string) => page.locator('main').getByText(label(name), { exact: true }).filter({ visible: true }).first()
  /** Saves the top of the page in a narrow window, so that its text stays readable in the manual. */
  async function saveTop(file: string) {
    const size = page.viewportSize()
    await page.setViewportSize({ width: 1024, height: 572 })
    await save(file)
    if (size) await page.setViewportSize(size)
  }

  const source = await serve('The source is running')
  const chat = await serve('Waiting for alerts')
  await draftSentence(reader, '$.value from')
  await button('Confirm the source').click()
  await dialog.getByRole('status', { name: 'Result' }).getByText('101.5').first().waitFor()
  await button('Confirm').click()
  await button('Open in the editor').click()
  await deployWithThrowawayKey(reader)
  await health('Healthy').waitFor()
  await page.locator('[data-feed-value]').waitFor()
  await saveTop('public/docs/deployment-health-healthy.png')

  await button('Add alert channel').click()
  await dialog.getByRole('combobox', { name: label('Channel type') }).click()
  await page.getByRole('option', { name: label('Webhook') }).click()
  await dialog.getByRole('textbox', { name: label('Webhook URL') }).fill('http://127.0.0.1:4030/alerts')
  await button('Save and send a test message').click()
  await chat.printed('This is a test message')

  await source.stop()
  await serve('The source has changed')
  await chat.printed('Alert:')
  await health('Failing').waitFor()
  await saveTop('public/docs/deployment-health-failing.png')

  await page.locator('#finding-runs summary').click()
  await page
    .getByRole('link', { name: label('Open in the editor') })
    .first()
    .click()
  await button('Compare responses').waitFor()
  await page.getByRole('button', { name: 'Fit to view' }).click()
  await save('public/docs/deployment-health-editor.png')
  await button('Compare responses').click()
  await dialog.getByRole('region', { name: 'New response' }).getByText('102.25').first().click()
  await dialog.getByRole('status', { name: 'Result' }).getByText('102.25').first().waitFor()
  await save('public/docs/deployment-health-compare.png', dialog)
  await button('Confirm').click()

  await button('Deploy').click()
  await button('Sign the new version').click()
  await page.getByRole('link', { name: label('Open the deployment') }).click()
  await chat.printed('Recovered:')
  await health('Healthy').waitFor()
  await button('Pause').click()
  await page.getByRole('button', { name: 'Resume' }).first().waitFor()
}
