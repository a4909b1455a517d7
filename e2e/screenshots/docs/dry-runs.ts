import { insertBound, openDemoFeed } from '../editor-steps'
import type { Example } from '../reader'

export const follow: Example = async (reader) => {
  const { page, label, save } = reader
  async function set(name: string, value: string) {
    await page.getByLabel(label(name), { exact: true }).fill(value)
    await page.keyboard.press('Tab')
  }

  await openDemoFeed(reader)
  await insertBound(reader)
  await set('Min', '1000')
  await set('Max', '2000')
  await page
    .getByRole('button', { name: new RegExp(`^${label('Dry run')}`) })
    .first()
    .click()
  await page.getByText(label('Refused'), { exact: true }).first().waitFor()
  await save('public/docs/editor-refused.png')
}
