import type { Example } from '../reader'

export const follow: Example = async ({ page, save }) => {
  await page.goto('/w/new?demo=1')
  await page.getByText('Agreed on').first().waitFor()
  await save('docs/editor.png')
}
