import { answerGuide, startGuide } from '../editor-steps'
import { dryRun, type Example } from '../reader'

export const follow: Example = async (reader) => {
  const { page, label, save } = reader
  const settings = page.getByRole('complementary', { name: 'Settings' })
  async function set(name: string, value: string) {
    await settings.getByLabel(name, { exact: true }).fill(value)
    await page.keyboard.press('Tab')
  }

  await startGuide(reader, 'At an interval', 'A contract’s value')
  await settings.getByRole('combobox', { name: label('Contract'), exact: true }).click()
  await page.getByRole('option', { name: new RegExp(`^${label('Sample token')}`) }).click()
  await set(label('Decimals'), '18')
  await answerGuide(reader, 'Identical values', 'It is above a threshold')
  await settings.getByRole('textbox', { name: 'Compared with' }).fill('5000')
  await answerGuide(reader, 'My own contract')
  await set(label('Decimals of price'), '18')
  await dryRun(reader)
  await save('public/docs/keepers-dry-run.png')
}
