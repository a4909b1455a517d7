import type { Page } from '@playwright/test'
import { deployOnToken } from '../../journeys/sample-events.fixture'
import { expect, open } from '../shared-steps'
import type { State } from '../state'

const supply = { mode: 'call', function: 'totalSupply() returns (uint256)', when: 'above', line: '10000' }
const made = new Map<string, string>()

/** One deployment serves all pictures of a state. */
async function openWatching(page: Page, brick: string, config: object): Promise<void> {
  const key = JSON.stringify([brick, config])
  if (!made.has(key)) made.set(key, (await deployOnToken(page, brick, config)).id)
  await open(page, `/deployments/${made.get(key)}`)
}

async function wake(page: Page) {
  await openWatching(page, 'chain-event', { where: { value: '>= 100' } })
  await page.getByRole('button', { name: 'Emit Transfer' }).click()
  await expect(page.getByText('Emitted in block')).toBeVisible()
  const row = page.getByRole('row').filter({ hasText: 'Settled' }).first()
  await expect(row).toBeVisible()
  return row
}

/** Deployments and runs that a chain wakes. */
export const wokenStates: readonly State[] = [
  { name: 'deployment-woken', steps: ({ page }) => wake(page) },
  {
    name: 'deployment-woken-crossed',
    steps: async ({ page }) => {
      await openWatching(page, 'chain-threshold', supply)
      await expect(page.getByText('Crossed', { exact: true })).toBeVisible()
    },
  },
  {
    name: 'deployment-woken-problem',
    steps: async ({ page }) => {
      await openWatching(page, 'chain-threshold', { ...supply, function: 'price() returns (uint256)' })
      await expect(page.getByText('Its chain cannot be followed.')).toBeVisible()
    },
  },
  {
    name: 'run-woken',
    steps: async ({ page }) => {
      await (await wake(page)).getByRole('link').click()
      await expect(page.getByText(/signatures verified in this browser/)).toBeAttached()
    },
  },
]
