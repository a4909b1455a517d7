import path from 'node:path'
import type { Page } from '@playwright/test'
import { readLabels } from '../doc-labels'
import { capture, waitUntilIdle, withProduct } from './product'
import { expect, openWorkflowMenu, waitForStressTest } from './shared-steps'

const root = path.resolve(import.meta.dirname, '../..')
const VIEWPORT = { width: 1440, height: 900 }
const STEP_TIMEOUT_MS = 120_000

/** Retakes the pictures of the README and of docs/getting-started.md. */
export function takeDocsPictures(): Promise<void> {
  return withProduct(async (browser, baseURL) => {
    const page = await browser.newPage({ baseURL, viewport: VIEWPORT, colorScheme: 'light', reducedMotion: 'reduce' })
    page.setDefaultTimeout(STEP_TIMEOUT_MS)
    try {
      await followGettingStarted(page)
      await page.goto('/w/new?template=eth-usd-demo')
      await dryRun(page, 'Dry run')
      await save(page, 'docs/editor.png')
    } catch (error) {
      await save(page, 'test-results/docs-pictures-failure.png')
      throw error
    }
  })
}

/** Performs the tutorial with the labels that it quotes, so that its pictures show what a reader sees. */
async function followGettingStarted(page: Page): Promise<void> {
  const { label } = readLabels('docs/getting-started.md')
  const button = (name: string) => page.getByRole('button', { name: label(name), exact: true }).first()
  const answer = (name: string) =>
    page
      .getByRole('button')
      .filter({ has: page.getByText(label(name), { exact: true }) })
      .first()

  await page.goto('/')
  await waitUntilIdle(page)
  await button('New workflow').click()
  await button('Build step by step').click()
  await openWorkflowMenu(page)
  await page.getByRole('menuitem', { name: label('Rename…') }).click()
  await page.getByRole('dialog').getByLabel('Name', { exact: true }).fill('ETH/USD feed')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await answer('At set times').waitFor()
  await save(page, 'public/docs/empty-canvas.png')

  for (const name of ['At set times', 'A price', 'Their median', 'It moved, or time is up', 'A price feed']) await answer(name).click()
  await page.getByRole('group', { name: /^Price oracle,/ }).click({ position: { x: 60, y: 12 } })
  await page.getByRole('switch', { name: label('Demo market') }).click()
  await dryRun(page, label('Dry run'))
  await save(page, 'public/docs/dry-run.png')

  await button('Deploy').click()
  await button('Use a throwaway key').click()
  await expect(page.getByRole('region', { name: 'Text to sign' })).toContainText('Phat Bricks')
  await expect(page.getByRole('dialog').locator('[aria-busy="true"]')).toHaveCount(0)
  await waitForStressTest(page)
  await save(page, 'public/docs/deploy-sheet.png')

  await button('Sign and deploy').click()
  await page.getByRole('link', { name: label('Open the deployment') }).click()
  await page.waitForURL(/\/deployments\/0x/)
  await page.locator('[data-feed-value]').waitFor()
  await page.getByText(label('Settled'), { exact: true }).first().waitFor()
  // The statistics are polled, so they include the write a few seconds after the list of runs does.
  await page.getByText('Gas per day').first().waitFor()
  await save(page, 'public/docs/deployment.png')
}

async function dryRun(page: Page, label: string): Promise<void> {
  await page.getByText('Compiles', { exact: true }).waitFor()
  await page
    .getByRole('button', { name: new RegExp(`^${label}`) })
    .first()
    .click()
  await page.getByText('Agreed on').first().waitFor()
}

async function save(page: Page, file: string): Promise<void> {
  // The pointer would leave a hover state or a tooltip in the picture.
  await page.mouse.move(0, 0)
  await waitUntilIdle(page)
  await capture(page, { path: path.join(root, file) })
  console.log(`taken  ${file}`)
}
