import { expect } from '@playwright/test'
import { test } from './test.fixture'

test('a link to a section of a removed page opens its new place', async ({ page, request }) => {
  const response = await request.get('/docs/operating', { maxRedirects: 0 })
  expect([response.status(), response.headers().location]).toEqual([308, '/docs/install?from=operating'])
  await page.goto('/docs/operating#storage')
  await expect(page).toHaveURL(/\/docs\/data-retention#how-long-runs-are-kept$/)
  await expect(page.getByRole('heading', { name: 'How long runs are kept' })).toBeInViewport()
})

test('a link to an error code shows its entry', async ({ page }) => {
  await page.goto('/docs/errors#address_unknown')
  await expect(page.locator('#address_unknown')).toBeInViewport()
})
