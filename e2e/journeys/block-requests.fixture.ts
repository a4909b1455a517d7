import type { Page } from '@playwright/test'

/**
 * Makes the matching requests fail, until the returned function is called.
 *
 * The route stays in place afterwards. Removing a page's last route turns interception off, and Chromium can lose any request that starts
 * at that moment: https://github.com/microsoft/playwright/issues/41802
 */
export async function blockRequests(page: Page, url: string | RegExp): Promise<() => void> {
  let isBlocked = true
  await page.route(url, (route) => (isBlocked ? route.abort() : route.fallback()))
  return () => {
    isBlocked = false
  }
}
