import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect } from '@playwright/test'
import { PHAT } from '../instance'
import { test } from './test.fixture'

const run = promisify(execFile)

// One of each kind: a page and a process for every template would take minutes.
const KINDS = ['eth-usd-feed', 'http-json-feed', 'conditional-write', 'large-transfer', 'liquidation-alert', 'gas-price', 'stored-report']

for (const file of KINDS.map((slug) => `${slug}.json`))
  test(`${file} has one bundle id in the browser and on the command line`, async ({ page }) => {
    const { stdout } = await run(process.execPath, [PHAT, 'compile', `public/templates/${file}`])
    await page.goto(`/w/new?template=${file.slice(0, -'.json'.length)}`)
    await expect(page.getByTestId('bundle-id')).toHaveAttribute('data-bundle-id', stdout.trim())
  })

test('a template is found by its purpose, says what it costs and needs, and runs without internet', async ({ page }) => {
  await page.goto('/templates')
  const cards = page.getByRole('list', { name: 'Templates' }).getByRole('listitem')
  await page.getByRole('searchbox', { name: 'Search templates' }).fill('reports on IPFS')
  await expect(cards).toHaveText([/\$0\.22 a month.*Demo data/, /Needs a bucket, 2 secrets and your contract/])
  await expect(page.getByText(/at 0\.01 gwei/)).toBeVisible()
  await page.getByRole('button', { name: /^Without internet/ }).click()
  await expect(cards).toHaveCount(1)
  await page.getByRole('button', { name: 'Use Audit report from IPFS' }).click()
  await expect(page.getByText('The report is made up.')).toBeVisible()
  await expect(page.getByText('Compiles')).toBeVisible()
  await page
    .getByRole('button', { name: /^Dry run/ })
    .first()
    .click()
  await expect(page.getByRole('group', { name: /^Identical,/ })).toContainText('1.005')
})
