import type { Example } from '../reader'

export const follow: Example = async ({ page, save }) => {
  // At this height, the bricks stay readable between the result and the list of workers.
  await page.setViewportSize({ width: 1440, height: 1020 })
  await page.goto('/w/new?demo=1')
  await page.getByText('Agreed on').first().waitFor()
  await page.getByRole('button', { name: 'Fit to view' }).click()
  await page.getByRole('button', { name: 'Fit to view' }).blur()
  await save('docs/editor.png')
}
