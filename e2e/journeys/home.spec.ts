import { expect, type Page } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { brick, openHome } from './editor.fixture'
import { test } from './test.fixture'

/** Other tests add workflows to the installation, so this page receives an empty list. */
async function openNewInstallation(page: Page) {
  await page.route(/\/api\/v1\/workflows\?/, (route) => route.fulfill({ json: { workflows: [], total: 0, tags: [] } }))
  await openHome(page)
  await expect(page.getByRole('list', { name: 'Templates' }).getByRole('listitem')).toHaveCount(4)
}

for (const viewport of [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
])
  test(`one click shows a value that holds while two workers lie, at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await openNewInstallation(page)
    expect(await findSeriousViolations(page)).toEqual([])
    await page.getByRole('link', { name: 'Run the demo' }).click()
    await expect(page.getByTestId('agreed-value').last()).toBeInViewport()
    const workers = page.getByRole('list', { name: '2 of 7 workers faulty' })
    await expect(workers.getByRole('listitem').filter({ hasText: 'outlier' })).toHaveCount(2)
    const slider = page.getByRole('slider', { name: 'Wrong value', exact: true })
    await expect(slider).toBeInViewport()
    await slider.press('ArrowRight')
    await expect(page.getByTestId('agreed-value')).toHaveCount(0)
  })

test('the one field takes a source’s URL and a file', async ({ page }) => {
  await test.step('a URL is loaded, and its value begins a workflow', async () => {
    await openNewInstallation(page)
    await page.getByRole('textbox', { name: 'Say what you want' }).fill('https://market.demo.invalid/coinbase/products/ETH-USD/ticker')
    await page.getByRole('button', { name: 'Load', exact: true }).click()
    await page.getByRole('textbox', { name: 'What is this value?' }).fill('ETH in USD')
    await page.getByRole('dialog').getByRole('button', { name: 'Confirm', exact: true, disabled: false }).click()
    for (const title of ['Interval', 'Sources', 'Median']) await expect(brick(page, title)).toBeVisible()
  })

  await test.step('a file opens as a workflow', async () => {
    const { graph } = await (await page.request.get('/api/v1/templates/eth-usd-demo')).json()
    await openHome(page)
    const buffer = Buffer.from(JSON.stringify({ ...graph, name: 'From a file' }))
    await page.getByLabel('Import a workflow file').setInputFiles({ name: 'feed.json', mimeType: 'application/json', buffer })
    await expect(brick(page, 'Price oracle')).toBeVisible()
  })
})
