import { waitUntilIdle } from '../product'
import type { Example } from '../reader'

export const follow: Example = async ({ page, label, button, save, markdown }) => {
  const job = /^```toml\n([^`]+)```/m.exec(markdown)?.[1]
  if (job === undefined) throw new Error('The page has no TOML job.')
  const draft = page.getByRole('dialog')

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
  await waitUntilIdle(page)
  await draft.getByText('The workflow would write to the chain').waitFor()
  await save('public/docs/importing-job.png', draft)
  await button('Open in the editor').click()
  await page.getByText('Compiles', { exact: true }).waitFor()
}
