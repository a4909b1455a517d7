import { brick } from '../../journeys/editor.fixture'
import { openDemoFeed } from '../editor-steps'
import type { Example } from '../reader'

const TITLE = { position: { x: 60, y: 12 } }

export const follow: Example = async (reader) => {
  const { page, label, button, save } = reader
  const dialog = page.getByRole('dialog')
  const name = dialog.getByRole('textbox', { name: label('Name'), exact: true })

  await openDemoFeed(reader)
  await brick(page, 'Price oracle').click(TITLE)
  for (const title of ['Median', 'Deviation']) await brick(page, title).click({ ...TITLE, modifiers: ['Shift'] })
  await button('Save as brick…').click()
  await name.fill('Agreed price')
  await dialog.getByRole('checkbox', { name: label('Demo market') }).check()
  await button('Save brick').click()
  await brick(page, 'Agreed price').waitFor()
  await page
    .getByRole('region', { name: label('My bricks') })
    .getByText('Agreed price')
    .scrollIntoViewIfNeeded()
  await save('public/docs/reuse-brick.png')
}
