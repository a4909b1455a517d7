import type { Page, Response } from '@playwright/test'
import { test as cspTest } from '../csp-test.fixture'
import { removeTestWallet } from '../wallet/install-test-wallet'

/** Returns a page and its context to the state of new ones, except for the browser's caches. */
export async function resetPage(page: Page): Promise<void> {
  const context = page.context()
  const { origin } = new URL(page.url())
  await Promise.all([
    page.removeAllListeners('request', { behavior: 'ignoreErrors' }),
    page.unrouteAll({ behavior: 'ignoreErrors' }),
    context.setOffline(false),
    removeTestWallet(context),
  ])
  // A document of the same origin keeps the renderer process alive. Storage is cleared afterwards, since the app writes to it on unload.
  await page.goto('/icon.svg')
  await page.evaluate(() => {
    localStorage.clear()
    sessionStorage.clear()
  })
  if (origin !== 'null' && origin !== new URL(page.url()).origin) {
    const devtools = await context.newCDPSession(page)
    await devtools.send('Storage.clearDataForOrigin', { origin, storageTypes: 'local_storage' })
    await devtools.detach()
  }
  await Promise.all([context.clearCookies(), context.clearPermissions()])
}

/** Records the deployments that are created on a page. The returned function pauses them, so that their schedules stop using CPU. */
function trackDeployments(page: Page): () => Promise<void> {
  const addresses: Promise<string | undefined>[] = []
  function record(response: Response) {
    const url = response.url()
    if (!url.endsWith('/api/v1/deployments') || response.request().method() !== 'POST' || !response.ok()) return
    const pauseAddress = ({ id }: { id: string }) => new URL(`/api/v1/operator/deployments/${id}/pause`, url).href
    // The body is lost if the page has navigated in the meantime. That deployment keeps running, which only costs time.
    addresses.push(response.json().then(pauseAddress, () => undefined))
  }
  page.on('response', record)
  return async () => {
    page.off('response', record)
    for (const address of await Promise.all(addresses))
      if (address !== undefined) await page.request.post(address, { data: { reason: 'The test has ended.' } })
  }
}

/**
 * The `test` of the journeys. All tests of a worker use one browser tab, which is reset between them: a new context has no HTTP cache and no
 * compiled code, which doubles the CPU time of a page load.
 *
 * Of the context options, only `viewport` and `reducedMotion` can be changed with `test.use`. A test that needs others, or a second user,
 * creates a context of its own. A test that adds an init script disposes of it.
 */
export const test = cspTest.extend<object, { workerPage: Page }>({
  workerPage: [
    // `violations` has to be listening before the context is created.
    async ({ browser, violations: _ }, use, { project }) => {
      const { baseURL = '', userAgent = '', viewport = null, deviceScaleFactor = 1, extraHTTPHeaders = {}, actionTimeout = 0 } = project.use
      const context = await browser.newContext({ baseURL, userAgent, viewport, deviceScaleFactor, extraHTTPHeaders })
      context.setDefaultTimeout(actionTimeout)
      await use(await context.newPage())
      await context.close()
    },
    { scope: 'worker' },
  ],
  page: async ({ workerPage: page, viewport, reducedMotion }, use, info) => {
    if (viewport) await page.setViewportSize(viewport)
    await page.emulateMedia({ colorScheme: 'light', reducedMotion })
    const pauseDeployments = trackDeployments(page)
    await use(page)
    await pauseDeployments()
    // After a failure Playwright takes a screenshot of the page and replaces the worker.
    if (info.status === info.expectedStatus) await resetPage(page)
  },
  context: ({ page }, use) => use(page.context()),
})
