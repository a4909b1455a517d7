import type { Page } from '@playwright/test'
import { deployOnToken } from '../../journeys/sample-events.fixture'
import { expect, open } from '../shared-steps'
import type { State } from '../state'

const supply = { mode: 'call', function: 'totalSupply() returns (uint256)', when: 'above', line: '10000' }
const deploymentIds = new Map<string, string>()

/** One deployment serves all pictures of a state. */
async function openDeployment(page: Page, brick: string, config: object): Promise<void> {
  const key = JSON.stringify([brick, config])
  if (!deploymentIds.has(key)) deploymentIds.set(key, (await deployOnToken(page, brick, config)).id)
  await open(page, `/deployments/${deploymentIds.get(key)}`)
}

async function emitTransfer(page: Page) {
  await openDeployment(page, 'chain-event', { where: { value: '>= 100' } })
  await page.getByRole('button', { name: 'Emit Transfer' }).click()
  await expect(page.getByText('Emitted in block')).toBeVisible()
  const row = page.getByRole('row').filter({ hasText: 'Settled' }).first()
  await expect(row).toBeVisible()
  return row
}

/** Deployments and runs with a chain trigger. */
export const chainTriggerStates: readonly State[] = [
  { name: 'deployment-chain-event', steps: ({ page }) => emitTransfer(page) },
  {
    name: 'deployment-chain-threshold',
    steps: async ({ page }) => {
      await openDeployment(page, 'chain-threshold', supply)
      await expect(page.getByText('Crossed', { exact: true })).toBeVisible()
    },
  },
  {
    name: 'deployment-chain-trigger-error',
    steps: async ({ page }) => {
      await openDeployment(page, 'chain-threshold', { ...supply, function: 'price() returns (uint256)' })
      await expect(page.getByRole('heading', { name: 'The trigger cannot read its chain' })).toBeVisible({ timeout: 60_000 })
    },
  },
  {
    name: 'run-chain-event',
    steps: async ({ page }) => {
      await (await emitTransfer(page)).getByRole('link').click()
      await expect(page.getByText(/\d+ valid signatures/)).toBeAttached()
    },
  },
]
