import { answerGuide, startGuide } from '../editor-steps'
import type { Example } from '../reader'
import { expect } from '../shared-steps'

export const follow: Example = async (reader) => {
  const { page, label, markdown, save } = reader
  const dialog = page.getByRole('dialog')
  const sources = [...markdown.matchAll(/^\| `(https:\S+)` \| `(\w+)` \|$/gm)]

  await startGuide(reader, 'At an interval', 'A URL or a token’s address')
  for (const [index, [, url = '', field]] of sources.entries()) {
    await dialog.getByRole('textbox', { name: /^URL/ }).fill(url)
    await page.keyboard.press('Enter')
    await dialog.getByRole('button', { name: new RegExp(`^${field}: `) }).click()
    await expect(dialog.getByRole('status', { name: 'Result' })).toContainText(/\d,\d{3}/)
    if (index === 0) {
      await dialog.getByRole('textbox', { name: label('What is this value?') }).fill('ETH price')
      await save('public/docs/several-apis-source.png', dialog)
    }
    const next = index === sources.length - 1 ? 'Confirm' : 'Add another source'
    await dialog.getByRole('button', { name: label(next), exact: true }).click()
  }

  await answerGuide(reader, 'It moved, or time is up', 'A price feed', 'Dry run it')
  await page.getByText('Agreed on').first().waitFor()
  await save('public/docs/several-apis-dry-run.png')
}
