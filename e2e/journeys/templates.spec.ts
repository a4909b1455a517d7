import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect } from '@playwright/test'
import type { OutsideBatch } from '../../app/_schemas'
import { PHAT } from '../instance'
import { blockRequests } from './block-requests.fixture'
import { test } from './test.fixture'

const run = promisify(execFile)

// A price feed, a chain trigger and an upload. The browser and the command line share the compiler, so more would prove nothing.
const KINDS = ['eth-usd-feed', 'large-transfer', 'stored-report']

for (const file of KINDS.map((slug) => `${slug}.json`))
  test(`${file} has one bundle id in the browser and on the command line`, async ({ page }) => {
    const { stdout } = await run(process.execPath, [PHAT, 'compile', `public/templates/${file}`])
    await page.goto(`/w/new?template=${file.slice(0, -'.json'.length)}`)
    // The status bar shows the next step instead of the id while a template still has an example in it.
    await expect(page.getByRole('complementary', { name: 'Settings' }).getByTitle(stdout.trim(), { exact: true })).toBeVisible()
  })

test('a template is found by its purpose, says what it costs and needs, and runs without internet', async ({ page }) => {
  // The server never receives this form’s dry run, so it contacts no real source.
  const allowDryRuns = await blockRequests(page, '**/api/v1/dry-runs')
  await page.goto('/templates')
  await page.getByRole('button', { name: 'Show all 19: Put a price on chain' }).click()
  await page.getByRole('link', { name: 'SOFR interest rate' }).click()
  await expect(page.getByText(/Gas on a rollup.*\$0\.18 a month/)).toBeVisible()
  await page.goto('/templates')
  const cards = page.getByRole('list', { name: 'Templates' }).getByRole('listitem')
  const search = page.getByRole('searchbox', { name: 'Search templates' })
  await expect(page.getByRole('link', { name: 'ETH/USD demo feed', exact: true })).toBeVisible()
  allowDryRuns()
  await search.fill('reports on IPFS')
  await expect(cards).toHaveText([/Demo data.*Report on IPFS/, /Demo data.*Audit report/])
  await search.fill('upload')
  await expect(cards).toHaveText([/Report on S3/, /Report on IPFS/, /Permanent record on Arweave/])
  await page.getByRole('link', { name: 'Report on S3, hash on chain' }).click()
  await expect(page.getByText(/a bucket, 2 secrets and your contract/)).toBeVisible()
  await page.goto('/templates?tag=Works+offline&q=upload')
  await expect(cards).toHaveCount(1)
  await page.getByRole('button', { name: 'Clear filter' }).click()
  await expect(page).toHaveURL(/\/templates$/)
  await search.fill('audit')
  await page.getByRole('link', { name: 'Audit report from IPFS' }).click()
  await expect(page.getByRole('region', { name: 'Notes' })).toContainText('The report is made up.')
  await page.getByRole('button', { name: 'Open in editor' }).click()
  await page.waitForURL(/\/w\//)
  await expect(page.getByText('The report is made up.')).toBeVisible()
  await expect(page.getByText('Compiles')).toBeVisible()
  await page
    .getByRole('button', { name: /^Dry run/ })
    .first()
    .click()
  await expect(page.getByRole('group', { name: /^Identical,/ })).toContainText('1.005')
})

test('offline, a template says so once and runs with sample data', async ({ page }) => {
  // The server sends a dry run’s requests. This route simulates a server without internet, so no real host is contacted.
  await page.route('**/dry-runs/requests', (route) => {
    const { requests }: OutsideBatch = route.request().postDataJSON()
    const failures = requests.map(({ id, request }) => {
      const { host } = new URL(request.url)
      const message = `${host} cannot be reached: getaddrinfo EAI_AGAIN ${host}.`
      return { id, fault: { code: 'http_unreachable', message, remedy: 'Check the host name.', retry: false } }
    })
    return route.fulfill({ body: [{ nowMs: Date.now() }, ...failures].map((line) => `${JSON.stringify(line)}\n`).join('') })
  })
  await page.goto('/w/new?template=eth-usd-feed')
  await expect(page.getByText('Compiles')).toBeVisible()
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('main').getByText(/You are offline/)).toHaveCount(1)
  await expect(page.getByRole('list', { name: 'Sources that failed' }).getByRole('listitem')).toHaveText([
    /^DNS lookup failed: .* and 3 more$/,
  ])
  await expect(page.getByRole('button', { name: 'Per worker', exact: true })).toBeInViewport({ ratio: 1 })
  const inspector = page.getByRole('complementary', { name: 'Settings' })
  await expect(inspector.getByRole('heading', { name: 'Price oracle' })).toBeVisible()
  await expect(inspector.getByRole('region', { name: 'Failed in this run' })).toBeInViewport()
  await expect(inspector.getByRole('region', { name: 'Failed in this run' })).toContainText('Connect to the internet')

  await page.getByRole('note').getByRole('button', { name: 'Run with sample data' }).click()
  await expect(page.getByTestId('agreed-value')).toContainText('3,001.5')
  await expect(page.getByText('Sample data. 7 of 7 agree')).toBeVisible()
  await expect(page.getByRole('note')).toContainText('does not count as a dry run for deploying')

  await page.getByRole('button', { name: 'Faults', exact: true }).click()
  await page.getByRole('slider', { name: 'Crash' }).press('ArrowRight')
  await expect(page.getByText('Sample data. 6 of 7 agree')).toBeVisible()

  await page.getByRole('button', { name: 'Use live sources' }).click()
  await expect(page.getByRole('main').getByText(/You are offline/)).toBeVisible()
})

test('a template that reads a chain dry-runs on the command line with sample data', async () => {
  const { stdout } = await run(process.execPath, [PHAT, 'dry-run', 'public/templates/treasury-balance.json', '--sample', '--json'])
  expect(JSON.parse(stdout)).toMatchObject({ ok: true, sample: true })
})
