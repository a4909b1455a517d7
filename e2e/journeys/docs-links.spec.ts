import { expect } from '@playwright/test'
import { test } from './test.fixture'

test('a link to a former section of the operating page opens its new place', async ({ page }) => {
  await page.goto('/docs/operating#storage')
  await expect(page).toHaveURL(/\/docs\/operations#data-retention$/)
  await expect(page.getByRole('heading', { name: 'Data retention' })).toBeInViewport()
})

test('a link to an error code shows its entry', async ({ page }) => {
  await page.goto('/docs/errors#address_unknown')
  await expect(page.locator('#address_unknown')).toBeInViewport()
})
