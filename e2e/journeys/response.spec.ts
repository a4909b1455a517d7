import { expect } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { brick, bricksCalled, openEmpty, paletteRow, savedGraph } from './editor.fixture'
import { test } from './test.fixture'

const WEATHER = 'https://market.demo.invalid/weather'

test('a URL is fetched once on Enter, and its fields become values by a click or a drag', async ({ page }) => {
  const requests: string[] = []
  page.on('request', (request) => /\/bricks\/[^/]+\/try$/.test(request.url()) && requests.push(request.url()))
  const url = page.getByRole('textbox', { name: 'URL', exact: true })
  const response = page.getByRole('region', { name: 'Response' })
  const field = (name: string) => response.getByRole('button', { name: new RegExp(`^${name}`) })

  await openEmpty(page)
  await (await paletteRow(page, 'HTTP fetch')).click()
  await expect(url).toBeFocused()
  await url.pressSequentially(WEATHER)
  await url.press('Enter')
  await expect(field('rainfall_mm')).toContainText('12.4')
  expect(requests).toHaveLength(1)
  expect(await findSeriousViolations(page)).toEqual([])

  await url.fill(`${WEATHER}/other`)
  await expect(response).toBeHidden()
  await url.fill(WEATHER)
  await field('rainfall_mm').click()
  await expect(brick(page, 'rainfall_mm')).toBeVisible()

  await page.getByRole('button', { name: 'Back to the response' }).click()
  await field('rainfall_mm').press('Enter')
  await page.getByRole('button', { name: 'Back to the response' }).click()
  await field('temperature_c').dragTo(page.locator('.react-flow__pane'), { targetPosition: { x: 600, y: 80 } })
  await expect(brick(page, 'temperature_c')).toBeVisible()
  await expect(bricksCalled(page, 'rainfall_mm')).toHaveCount(1)
  await expect.poll(async () => (await savedGraph(page))?.nodes.map(({ id }) => id)).toContain('json-select-2')
  expect(requests).toHaveLength(1)
})
