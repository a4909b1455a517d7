import type { Page } from '@playwright/test'
import { openTest } from '../../journeys/editor.fixture'
import { changeWallet } from '../../wallet/install-test-wallet'
import { expect, openWorkflowMenu, waitForStressTest } from '../shared-steps'
import type { State } from '../state'

/** Opens a workflow’s deploy sheet, and waits until it has loaded. */
export async function openSheet(page: Page, workflow: string) {
  await page.goto(`/w/${workflow}`)
  // On a phone, the Deploy button appears after a dry run has passed.
  if (page.viewportSize()?.width === 390) await page.getByRole('button', { name: /^Dry run/ }).click()
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  const sheet = page.getByRole('dialog')
  // A new version also lists the host among its unchanged permissions, which are collapsed.
  await expect(sheet.getByText('market.demo.invalid').filter({ visible: true }).first()).toBeVisible()
  await expect(sheet.locator('[aria-busy="true"]')).toHaveCount(0)
  await expect(sheet.getByRole('region', { name: 'Checks' })).not.toContainText('Stress test: running')
  return sheet
}

/** The deploy sheet. */
export const deployStates: readonly State[] = [
  { name: 'deploy-no-account', only: 'wide', steps: ({ page, fixtures }) => openSheet(page, fixtures.workflow) },
  {
    name: 'deploy-advanced',
    steps: async ({ page, fixtures }) => {
      const sheet = await openSheet(page, fixtures.workflow)
      await sheet.getByRole('heading', { name: 'Advanced' }).click()
      await expect(sheet.getByRole('button', { name: 'Nearest to my sources' })).toBeVisible()
      await sheet.getByText('Refunded in full when you close the deployment').scrollIntoViewIfNeeded()
    },
  },
  {
    name: 'stress-test',
    steps: async ({ page }) => {
      await page.goto('/w/new?template=sensor-readings')
      await openTest(page, 'Stress test')
      await expect(page.getByRole('dialog').getByText('Reaches the chain', { exact: true }).first()).toBeVisible()
    },
  },
  {
    name: 'deploy-stress-line',
    steps: async ({ page }) => {
      await page.goto('/w/new?template=http-json-feed')
      await openWorkflowMenu(page)
      await page.getByRole('menuitem', { name: /^Deploy/ }).click()
      await waitForStressTest(page)
    },
  },
  {
    name: 'deploy-chain-trigger',
    steps: async ({ page }) => {
      await page.goto('/w/new?template=liquidation-alert')
      await openWorkflowMenu(page)
      await page.getByRole('menuitem', { name: /^Deploy/ }).click()
      await expect(
        page
          .getByRole('dialog')
          .getByText(/has no RPC node for /)
          .first(),
      ).toBeVisible()
    },
  },
  {
    name: 'deploy-no-wallet',
    only: 'wide',
    steps: async ({ page, fixtures }) => {
      const sheet = await openSheet(page, fixtures.workflow)
      await sheet.getByRole('button', { name: 'Connect wallet' }).click()
      await expect(sheet.getByRole('alert')).toBeVisible()
    },
  },
  {
    name: 'deploy-upgrade',
    only: 'wide',
    as: 'owner',
    steps: async ({ page, fixtures }) => {
      const sheet = await openSheet(page, fixtures.workflow)
      await expect(sheet.getByRole('region', { name: 'Text to sign' })).toContainText('Phat Bricks')
    },
  },
  {
    name: 'deploy-upgrade-change',
    only: 'wide',
    as: 'owner',
    steps: async ({ page, fixtures }) => {
      const sheet = await openSheet(page, fixtures.webhookWorkflow)
      await expect(sheet.getByRole('region', { name: 'Text to sign' })).toContainText('Phat Bricks')
    },
  },
  {
    name: 'deploy-exact-text',
    as: 'owner',
    steps: async ({ page, fixtures }) => {
      const sheet = await openSheet(page, fixtures.workflow)
      await sheet.getByText('Exact text to sign').click()
      await sheet.getByText(/^Act number/).scrollIntoViewIfNeeded()
    },
  },
  {
    name: 'deploy-two-chains',
    steps: async ({ page, fixtures }) => {
      await page.route('**/api/v1/quotes', async (route) => {
        const quote = await (await route.fetch()).json()
        const base = { chain: 'eip155:8453', name: 'Base', symbol: 'ETH', local: false, coinUsd: '3012.4' }
        const warning = {
          code: 'budget_spent',
          message:
            'Today’s gas budget on Base is used up: an admin allows this deployment 0.05 of its coin a day. Runs resume at 00:00 UTC.',
          remedy: 'Runs resume automatically. An admin can raise the budget.',
        }
        await route.fulfill({ json: { ...quote, costs: [...quote.costs, { ...quote.costs[0], ...base }], warnings: [warning] } })
      })
      const sheet = await openSheet(page, fixtures.workflow)
      await sheet.getByRole('table', { name: 'Cost' }).scrollIntoViewIfNeeded()
    },
  },
  {
    name: 'deploy-webhook-limit',
    steps: async ({ page, fixtures }) => {
      await page.route('**/api/v1/quotes', (route) => {
        const body = route.request().postDataJSON()
        for (const node of body.graph.nodes) if (node.brick === 'webhook') node.config.perMinute = 60_000
        return route.continue({ postData: JSON.stringify(body) })
      })
      await page.goto(`/w/${fixtures.webhookWorkflow}`)
      await openWorkflowMenu(page)
      await page.getByRole('menuitem', { name: /^Deploy/ }).click()
      await page.getByText(/^The webhook allows 60000 messages/).scrollIntoViewIfNeeded()
    },
  },
  {
    name: 'deploy-account-disconnected',
    only: 'wide',
    as: 'owner',
    steps: async ({ page, fixtures }) => {
      const sheet = await openSheet(page, fixtures.workflow)
      await sheet.getByRole('button', { name: /^Signing account/ }).click()
      await page
        .getByRole('menuitem', { name: 'Reconnect wallet' })
        .or(page.getByRole('menuitem', { name: 'Connect wallet' }))
        .click()
      await expect(sheet.getByRole('region', { name: 'Text to sign' })).toContainText('Phat Bricks')
      await changeWallet(page, { hidden: ['//Alice'] })
      await expect(sheet.getByRole('alert')).toContainText('no longer shares')
    },
  },
]
