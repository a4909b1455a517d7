import { expect as baseExpect, type Page, type Route } from '@playwright/test'
import type { Stage } from './state'

/** The long timeout allows for a development server, which compiles each page on its first request. */
export const expect = baseExpect.configure({ timeout: 30_000 })

const problem = {
  type: '/docs/errors#database_down',
  title: 'The database is not responding.',
  status: 503,
  detail: 'The database is not responding.',
  code: 'database_down',
  remedy: 'Try again shortly. If the error persists, check the log of phat start, or the server that DATABASE_URL names.',
  retry: true,
}

/** Matches one operation of the API with any query, and nothing below it. */
const apiOf = (name: string) => new RegExp(`/api/v1/${name}(\\?.*)?$`)

/** Opens a page and waits until nothing on it is loading any more. */
export async function open(page: Page, address: string): Promise<void> {
  await page.goto(address)
  await expect(page.locator('main').first()).toBeVisible()
  await expect(page.locator('main [role="status"][aria-label="Loading"]')).toHaveCount(0)
  await expect(page.locator('[aria-busy="true"]')).toHaveCount(0)
}

/** Opens a page whose API request fails, never completes, or returns the given body. */
export const withReply =
  (address: string, api: string, reply: 'fails' | 'waits' | object) =>
  async ({ page }: Stage): Promise<void> => {
    await page.route(apiOf(api), (route: Route) => {
      if (reply === 'waits') return undefined
      if (reply === 'fails') return route.fulfill({ status: 503, contentType: 'application/problem+json', json: problem })
      return route.fulfill({ json: reply })
    })
    await page.goto(address)
    const main = page.locator('main')
    if (reply === 'waits') await expect(main.getByRole('status', { name: 'Loading' }).first()).toBeVisible()
    else if (reply === 'fails') await expect(main.getByRole('alert').first()).toBeVisible()
    else await expect(main.getByRole('status', { name: 'Loading' })).toHaveCount(0)
  }

/** Opens a page with a modified copy of the real API response. */
export async function openChanged(
  page: Page,
  address: string,
  api: string,
  change: (reply: Record<string, unknown>) => object,
): Promise<void> {
  await page.route(apiOf(api), async (route) => {
    const reply = await route.fetch()
    await route.fulfill({ json: change(await reply.json()) })
  })
  await open(page, address)
}

/** Opens the menu behind the workflow’s name in the editor. */
export const openWorkflowMenu = (page: Page) => page.getByRole('button', { name: /Workflow menu$/ }).click()

/** Waits until the deploy sheet’s stress test has a result. */
export const waitForStressTest = (page: Page) =>
  page
    .getByRole('region', { name: 'Checks' })
    .getByText(/^Stress test: (passed|bad data gets through|real moves get blocked|no findings)/)
    .waitFor()
