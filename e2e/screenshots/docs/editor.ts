import { buildRainPayout } from '../../journeys/first-workflow.fixture'
import { waitUntilIdle } from '../product'
import type { Example } from '../reader'

export const follow: Example = async ({ page, label, save }) => {
  await page.goto('/')
  await waitUntilIdle(page)
  await buildRainPayout(page, label)
  await page.getByRole('button', { name: 'Fit to view' }).click()
  await save('public/docs/first-workflow.png')
}
