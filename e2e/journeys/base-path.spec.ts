import { expect } from '@playwright/test'
import { startInstance } from '../instance'
import { TOKEN, visit, walkApi, walkPages } from '../proxy/walks.fixture'
import { test } from './test.fixture'

test('the package that serves the other journeys at the root serves a second installation under a path', async ({ browser }, info) => {
  test.setTimeout(360_000)
  const phat = process.env.PHAT_E2E_PHAT
  const env = { BASE_PATH: '/tools/phat', PHAT_ACCESS_TOKEN: TOKEN }
  const { url, stop } = await startInstance({ log: info.outputPath('instance.log'), env, ...(phat ? { phat } : {}) })
  try {
    expect(new URL(url).pathname).toBe('/tools/phat')
    await visit(browser, url, (page) => walkPages(page, url).then(() => walkApi(page, url)))
    const beside = await fetch(new URL('/api/v1/workflows', url))
    expect([beside.status, await beside.text()]).toEqual([404, expect.stringContaining('is at /tools/phat')])
  } finally {
    await stop()
  }
})
