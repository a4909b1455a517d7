import { expect } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { LIMITS_KB, openAndCheckWeight } from '../page-weight'
import { openHome } from './editor.fixture'
import { test } from './test.fixture'

/** One page of each layout. The simulator’s pages under `/network/server` share theirs with those under `/network`. */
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
  '/network/strikes',
  '/network/server/governance',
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
  '/docs/bricks/script',
  '/settings',
  '/docs/errors',
]

/** Other journeys scan these pages with axe once they have content: the values name their files. */
const SCANNED_ELSEWHERE: Readonly<Record<string, string>> = {
  '/chain': 'states.spec.ts',
  '/network': 'system/network.heavy.spec.ts',
}

/** Tables and the list of errors repeat one kind of entry, and axe's time grows faster than the page. It scans only the first few of each. */
const REPEATED = 'main :is(tbody > tr:nth-child(n+6), dl > div[id]:nth-child(n+4))'

/** A phone in portrait and in landscape, and a window of 1440 by 900 at 200 % zoom. */
const SMALL_VIEWPORTS = [
  { width: 390, height: 844 },
  { width: 844, height: 390 },
  { width: 720, height: 450 },
]

for (const path of new Set([...pages, ...Object.keys(LIMITS_KB)]))
  test(`${path} is light, accessible and no wider than a small screen`, { tag: path.startsWith('/network/') ? '@heavy' : [] }, async ({
    page,
  }) => {
    if (path in LIMITS_KB) await openAndCheckWeight(page, path)
    else await page.goto(path)
    await expect(page.locator('main')).toBeVisible()
    await expect(page.locator('[aria-busy="true"]')).toHaveCount(0)
    if (!(path in SCANNED_ELSEWHERE)) {
      const hiding = await page.addStyleTag({ content: `${REPEATED} { display: none }` })
      expect.soft(await findSeriousViolations(page), 'accessibility').toEqual([])
      await hiding.evaluate((style) => style.remove())
    }
    for (const size of SMALL_VIEWPORTS) {
      await page.setViewportSize(size)
      const width = () => page.evaluate(() => document.documentElement.scrollWidth)
      await expect.poll(width, { message: `width at ${size.width} px` }).toBeLessThanOrEqual(size.width)
    }
  })

test('the top bar fits from the width at which it lists its pages', async ({ page }) => {
  await page.goto('/operators')
  const link = page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Network' })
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

test('a page of the docs that does not exist has the status 404', async ({ request }) => {
  const statusOf = async (path: string) => (await request.get(`/docs/${path}`)).status()
  for (const path of ['nowhere', 'ui', 'README', 'no.md', 'bricks/nothing', 'bricks/no.md']) expect(await statusOf(path), path).toBe(404)
  for (const path of ['errors', 'bricks', 'bricks/cron', 'figures', 'search.gz', 'dry-run.png'])
    expect(await statusOf(path), path).toBe(200)
})

test('a connection outlasts those of proxies and programs', async ({ request }) => {
  expect((await request.get('/api/v1/health')).headers()['keep-alive']).toBe('timeout=75')
})

test('a pasted workflow keeps its lines, and the position of a syntax error is selected', async ({ page }) => {
  await openHome(page)
  const box = page.getByRole('textbox', { name: 'Say what you want' })
  await box.fill('{ // mine\n  "format": "phat.graph/1", "nodes": NaN }')
  await page.getByRole('button', { name: 'Import', exact: true }).click()
  await expect(page.getByText('Line 2, column 38: NaN is not a valid JSON number.').first()).toBeVisible()
  const marked = await box.evaluate((field: HTMLTextAreaElement) => field.value.slice(field.selectionStart ?? 0).slice(0, 3))
  expect(marked).toBe('NaN')
})

test('an import that only another installation has, has unknown fields or is too new is rejected with the reason', async ({ page }) => {
  await openHome(page)
  const box = page.getByRole('textbox', { name: 'Say what you want' })
  for (const [text, why] of [
    ['{"format":"phat.graph/9","nodes":[]}', /phat\.graph\/9/],
    ['https://bricks.example/w/a1b2c3', /names a page that only bricks\.example can show/],
    [JSON.stringify({ format: 'phat.graph/1', name: 'x', nodes: [], wires: [], meta: {}, more: 1 }), /more|unrecognized/i],
  ] as const) {
    await box.fill(text)
    await page.getByRole('button', { name: 'Import', exact: true }).click()
    await expect(page.getByText(why).first()).toBeVisible()
  }
})
