import { waitUntilIdle } from '../product'
import { draftSentence, type Example } from '../reader'

export const follow: Example = async (reader) => {
  const { page, label, button, save, markdown } = reader
  const job = /^```toml\n([^`]+)```/m.exec(markdown)?.[1]
  if (job === undefined) throw new Error('The page has no TOML job.')
  const draft = page.getByRole('dialog')
  async function saveAndOpen(file: string) {
    await waitUntilIdle(page)
    await draft.getByText('The workflow would write to the chain').waitFor()
    await save(file, draft)
    await button('Open in the editor').click()
    await page.getByText('Compiles', { exact: true }).waitFor()
  }

  await draftSentence(reader, 'ETH/USD from three')
  await draft.getByRole('button', { name: label('8 decimals') }).click()
  await draft.getByRole('textbox', { name: 'Your answer' }).fill('6')
  await page.keyboard.press('Enter')
  await draft.getByTestId('question').waitFor({ state: 'detached' })
  await draft.getByRole('button', { name: '6 decimals', exact: true }).waitFor()
  await saveAndOpen('public/docs/importing-sentence.png')

  await page.goto('/')
  await waitUntilIdle(page)
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.evaluate((text) => navigator.clipboard.writeText(text), job)
  await page.getByRole('textbox', { name: label('Say what you want') }).press('ControlOrMeta+V')
  await draft
    .getByRole('group', { name: label('Not converted') })
    .getByText('contractAddress')
    .first()
    .waitFor()
  await saveAndOpen('public/docs/importing-job.png')
}
