import { expect } from '@playwright/test'
import { test } from './test.fixture'

test('every kind of reply has the security headers, and none is for shared caches', async ({ request }) => {
  for (const path of ['/', '/workflows', '/w/new', '/nowhere', '/icon.svg', '/docs/search.gz', '/api/v1/openapi.json', '/api/v1/runs/0x'])
    expect((await request.get(path, { maxRedirects: 0 })).headers(), path).toMatchObject({
      'content-security-policy': expect.stringContaining("frame-ancestors 'none'"),
      'x-frame-options': 'DENY',
      'x-content-type-options': 'nosniff',
      'referrer-policy': 'same-origin',
      'cache-control': expect.stringMatching(/no-store|^private, no-cache$/),
    })
})

test('a page runs its own scripts and no other, and journeys notice', async ({ page, violations }) => {
  // Made at the build, made when asked, and missing in both ways.
  for (const path of ['/runs', `/runs/0x${'ab'.repeat(32)}`, '/nowhere', '/docs/nowhere']) {
    await page.goto(path)
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'light')
    expect(violations, path).toEqual([])
    const title = await page.evaluate(() => {
      document.body.append(Object.assign(document.createElement('script'), { text: 'document.title = "ran"' }))
      return document.title
    })
    expect(title).not.toBe('ran')
    await expect.poll(() => violations.join()).toContain('blocks inline')
    violations.length = 0
  }
})
