import { waitUntilIdle } from '../product'
import { draftSentence, type Example } from '../reader'

export const follow: Example = async (reader) => {
  const { page, label, button, save } = reader
  const draft = page.getByRole('dialog')

  await draftSentence(reader, 'ETH/USD from three')
  await draft.getByRole('button', { name: label('8 decimals') }).click()
  await draft.getByRole('textbox', { name: 'Your answer' }).fill('6')
  await page.keyboard.press('Enter')
  await draft.getByTestId('question').waitFor({ state: 'detached' })
  await draft.getByRole('button', { name: '6 decimals', exact: true }).waitFor()
  await waitUntilIdle(page)
  await draft.getByText('The workflow would write to the chain').waitFor()
  await save('public/docs/importing-sentence.png', draft)
  await button('Open in the editor').click()
  await page.getByText('Compiles', { exact: true }).waitFor()
}
