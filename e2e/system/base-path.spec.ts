import { expect } from '@playwright/test'
import { test } from '../csp-test.fixture'
import { startInstance } from '../instance'
import { checkApi, checkPages, TOKEN, visit } from '../proxy/checks.fixture'

test('the package that serves the other journeys at the root serves a second installation under a path', async ({ browser }, info) => {
  test.setTimeout(360_000)
  const phat = process.env.PHAT_E2E_PHAT
  const env = { BASE_PATH: '/tools/phat', PHAT_ACCESS_TOKEN: TOKEN }
  const { url, stop } = await startInstance({ log: info.outputPath('instance.log'), env, ...(phat ? { phat } : {}) })
  try {
    expect(new URL(url).pathname).toBe('/tools/phat')
    await visit(browser, url, (page) => checkPages(page, url).then(() => checkApi(page, url)))
    const beside = await fetch(new URL('/api/v1/workflows', url))
    expect([beside.status, await beside.text()]).toEqual([404, expect.stringContaining('is at /tools/phat')])
  } finally {
    await stop()
  }
})
