import { deployWithThrowawayKey } from '../deployment-steps'
import { answerGuide, startGuide } from '../editor-steps'
import type { Example } from '../reader'
import { expect } from '../shared-steps'

export const follow: Example = async (reader) => {
  const { page, label, button, save } = reader
  const dialog = page.getByRole('dialog')
  async function enter(value: string) {
    await button('Run now').click()
    await dialog.getByRole('textbox', { name: 'value' }).fill(value)
  }

  await startGuide(reader, 'I enter a value', 'Nothing more', 'Always')
  await page.getByRole('textbox', { name: label('Feed name') }).fill('Fund NAV')
  await page.getByRole('textbox', { name: label('Typical value') }).fill('104.52')
  await answerGuide(reader, 'A price feed')
  await deployWithThrowawayKey(reader)

  await enter('104.52')
  await button('Sign and run').click()
  await expect(page.locator('[data-feed-value]')).toContainText('104.52')
  await enter('105.1')
  await expect(dialog).toContainText('Current value: 104.52')
  await save('public/docs/entered-values-form.png', dialog)
}
