import type { Page } from '@playwright/test'
import { changeWallet } from '../../wallet/install-test-wallet'
import { expect } from '../shared-steps'
import type { State } from '../state'

async function openSheet(page: Page, workflow: string) {
  await page.goto(`/w/${workflow}`)
  // A phone offers to deploy what was seen to work.
  if (page.viewportSize()?.width === 390) await page.getByRole('button', { name: /^Dry run/ }).click()
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  const sheet = page.getByRole('dialog')
  // A new version also names what stays as it was, folded away.
  await expect(sheet.getByText('market.demo.invalid').filter({ visible: true }).first()).toBeVisible()
  await expect(sheet.locator('[aria-busy="true"]')).toHaveCount(0)
  return sheet
}

/** The deploy sheet. */
export const deployStates: readonly State[] = [
  { name: 'deploy-no-account', only: 'wide', steps: ({ page, made }) => openSheet(page, made.workflow) },
  {
    name: 'stress-test',
    steps: async ({ page }) => {
      await page.goto('/w/new?template=sensor-readings')
      await page.getByRole('button', { name: /More about this workflow/ }).click()
      await page.getByRole('menuitem', { name: 'Stress test' }).click()
      await expect(page.getByRole('dialog').getByText('Reaches the chain', { exact: true })).toBeVisible()
    },
  },
  {
    name: 'deploy-stress-line',
    steps: async ({ page }) => {
      await page.goto('/w/new?template=http-json-feed')
      await page.getByRole('button', { name: /More about this workflow/ }).click()
      await page.getByRole('menuitem', { name: /^Deploy/ }).click()
      await expect(page.getByRole('region', { name: 'Stress test' })).toContainText('the chain')
    },
  },
  {
    name: 'deploy-watching',
    steps: async ({ page }) => {
      await page.goto('/w/new?template=liquidation-alert')
      if (page.viewportSize()?.width === 390) await page.getByRole('button', { name: /^Dry run/ }).click()
      await page.getByRole('button', { name: 'Deploy', exact: true }).click()
      await expect(page.getByRole('dialog').getByText('has no node of')).toBeVisible()
    },
  },
  {
    name: 'deploy-no-wallet',
    only: 'wide',
    steps: async ({ page, made }) => {
      const sheet = await openSheet(page, made.workflow)
      await sheet.getByRole('button', { name: 'Connect wallet' }).click()
      await expect(sheet.getByRole('alert')).toBeVisible()
    },
  },
  {
    name: 'deploy-upgrade',
    only: 'wide',
    as: 'owner',
    steps: async ({ page, made }) => {
      const sheet = await openSheet(page, made.workflow)
      await expect(sheet.getByRole('region', { name: 'Text to sign' })).toContainText('Phat Bricks')
    },
  },
  {
    name: 'deploy-upgrade-change',
    only: 'wide',
    as: 'owner',
    steps: async ({ page, made }) => {
      const sheet = await openSheet(page, made.hooked)
      await expect(sheet.getByRole('region', { name: 'Text to sign' })).toContainText('Phat Bricks')
    },
  },
  {
    name: 'deploy-other-feed',
    only: 'wide',
    as: 'owner',
    steps: async ({ page, made }) => {
      // The server is asked about the same workflow with another pair, which leaves the saved one alone.
      await page.route('**/api/v1/quotes', (route) =>
        route.continue({ postData: (route.request().postData() ?? '').replaceAll('ETH/USD', 'BTC/USD') }),
      )
      const sheet = await openSheet(page, made.workflow)
      await expect(sheet.getByRole('list', { name: 'Its feed' })).toContainText('No longer updated')
    },
  },
  {
    name: 'deploy-two-chains',
    steps: async ({ page, made }) => {
      await page.route('**/api/v1/quotes', async (route) => {
        const quote = await (await route.fetch()).json()
        const base = { chain: 'eip155:8453', name: 'Base', symbol: 'ETH', local: false, coinUsd: '3012.4' }
        const warning = { code: 'budget_spent', message: 'Today’s gas on Base is spent.', remedy: 'Runs go on at 00:00 UTC.' }
        await route.fulfill({ json: { ...quote, costs: [...quote.costs, { ...quote.costs[0], ...base }], warnings: [warning] } })
      })
      const sheet = await openSheet(page, made.workflow)
      await sheet.getByRole('table', { name: 'Cost' }).scrollIntoViewIfNeeded()
    },
  },
  {
    name: 'deploy-account-gone',
    only: 'wide',
    as: 'owner',
    steps: async ({ page, made }) => {
      const sheet = await openSheet(page, made.workflow)
      await sheet.getByRole('button', { name: /^Account that signs/ }).click()
      await page
        .getByRole('menuitem', { name: 'Ask the wallet again' })
        .or(page.getByRole('menuitem', { name: 'Connect wallet' }))
        .click()
      await expect(sheet.getByRole('region', { name: 'Text to sign' })).toContainText('Phat Bricks')
      await changeWallet(page, { hidden: ['//Alice'] })
      await expect(sheet.getByRole('alert')).toContainText('no longer shares')
    },
  },
]
