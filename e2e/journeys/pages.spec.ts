import { expect } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { LIMITS_KB, openAndWeighKb } from '../page-weight'
import { test } from './test.fixture'

const pages = [
  '/workflows',
  '/w/new',
  '/templates',
  '/templates/http-json-feed?min=1&colour=red',
  '/deployments',
  '/runs',
  '/chain',
  '/operator',
  '/operators',
  '/network',
  '/network/workers/13208',
  '/network/strikes',
  '/network/governance',
  '/network/server/governance',
  '/network/operators',
  '/network/operators/3',
  '/network/server/operators',
  '/network/server/operators/3',
  '/network/server/workers/7',
  '/network/pools',
  '/network/experiment',
  '/network/pools/12',
  '/docs',
  '/docs/getting-started',
  '/docs/configuration',
  '/docs/bricks',
  '/docs/bricks/price-oracle',
  '/docs/bricks/median',
  '/docs/bricks/script',
  '/settings',
  '/docs/trust',
  '/docs/errors',
]

/** A phone in portrait and in landscape, and a window of 1440 by 900 at 200 % zoom. */
const SMALL_VIEWPORTS = [
  { width: 390, height: 844 },
  { width: 844, height: 390 },
  { width: 720, height: 450 },
]

for (const path of new Set([...pages, ...Object.keys(LIMITS_KB)]))
  test(`${path} is light, accessible and no wider than a small screen`, async ({ page }) => {
    const limitKb = LIMITS_KB[path]
    if (limitKb === undefined) await page.goto(path)
    else {
      const weightKb = await openAndWeighKb(page, path)
      expect(weightKb).toBeGreaterThan(0)
      expect.soft(weightKb, 'JavaScript in kB; `npm run bench pages` lists all pages').toBeLessThanOrEqual(limitKb)
    }
    await expect(page.locator('main')).toBeVisible()
    await expect(page.locator('[aria-busy="true"]')).toHaveCount(0)
    // The error list repeats one plain-text entry hundreds of times, and axe's time grows faster than the page. It scans three per section.
    const repeated = path === '/docs/errors' ? page.locator('main dl > div:nth-child(n+4)') : undefined
    await repeated?.evaluateAll((entries) => entries.map((entry) => entry.toggleAttribute('hidden', true)))
    expect.soft(await findSeriousViolations(page), 'accessibility').toEqual([])
    await repeated?.evaluateAll((entries) => entries.map((entry) => entry.toggleAttribute('hidden', false)))
    for (const size of SMALL_VIEWPORTS) {
      await page.setViewportSize(size)
      const width = () => page.evaluate(() => document.documentElement.scrollWidth)
      await expect.poll(width, { message: `width at ${size.width} px` }).toBeLessThanOrEqual(size.width)
    }
  })

test('the top bar fits from the width at which it lists its pages', async ({ page }) => {
  await page.goto('/operators')
  const link = page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Operators' })
  for (const width of [1024, 1280]) {
    await page.setViewportSize({ width, height: 800 })
    await expect(link).toHaveAttribute('aria-current', 'page')
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width)
  }
})

test('what is not there says so, with a way out', async ({ page }) => {
  for (const path of [
    '/w/no-such-workflow',
    `/deployments/0x${'1'.repeat(64)}`,
    `/runs/0x${'2'.repeat(64)}`,
    `/operators/0x${'3'.repeat(40)}`,
    '/operators/not-an-address',
    '/s/bafkreih3zhccl2rsjhzxqyishzwsnbt3gyaxhfsvyh4mb4wgwyltq5ionq',
    '/templates/no-such-template',
    '/nowhere',
  ]) {
    await page.goto(path)
    const main = page.locator('main')
    await expect(main.getByText(/no such|not found|there is no|no page|nothing|does not|did not/i).first(), path).toBeVisible()
    await expect(main.getByRole('link').or(main.getByRole('button')).first(), path).toBeVisible()
  }
})

test('a connection outlasts those of proxies and programs', async ({ request }) => {
  expect((await request.get('/api/v1/health')).headers()['keep-alive']).toBe('timeout=75')
})

test('a page says when the server does not answer, and comes back by a retry', async ({ page }) => {
  await page.route('**/api/v1/runs*', (route) => route.abort())
  await page.goto('/runs')
  const retry = page.getByRole('button', { name: /again|retry/i }).first()
  await expect(retry).toBeVisible()
  await page.unroute('**/api/v1/runs*')
  await retry.click()
  await expect(retry).toBeHidden()
})

test('a pasted workflow keeps its lines, and the position of a syntax error is selected', async ({ page }) => {
  await page.goto('/templates')
  const box = page.getByRole('textbox', { name: /share link or workflow/i })
  await box.evaluate((field, text) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text', text)
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, '{ // mine\n  "format": "phat.graph/1", "nodes": NaN }')
  await page.getByRole('button', { name: 'Import', exact: true }).click()
  await expect(page.getByText('Line 2, column 38: NaN is not a valid JSON number.').first()).toBeVisible()
  const marked = await box.evaluate((field: HTMLInputElement) => field.value.slice(field.selectionStart ?? 0).slice(0, 3))
  expect(marked).toBe('NaN')
})

test('an import that is not a workflow, has unknown fields or is too new is rejected with the reason', async ({ page }) => {
  await page.goto('/templates')
  const box = page.getByRole('textbox', { name: /share link or workflow/i })
  for (const [text, why] of [
    ['{"format":"phat.graph/9","nodes":[]}', /phat\.graph\/9/],
    ['<!doctype html>', /neither a workflow nor a share link/],
    [JSON.stringify({ format: 'phat.graph/1', name: 'x', nodes: [], wires: [], meta: {}, more: 1 }), /more|unrecognized/i],
  ] as const) {
    await box.fill(text)
    await page.getByRole('button', { name: 'Import', exact: true }).click()
    await expect(page.getByText(why).first()).toBeVisible()
  }
})
