import type { Page } from '@playwright/test'
import { expect, open, openChanged, withReply } from '../shared-steps'
import type { State } from '../state'

const finality = { tag: 'safe', confirmations: 0, timeoutMs: 1_200_000 }
const base = { id: 'eip155:8453', name: 'Base', symbol: 'ETH', blockTimeMs: 2_000, gasPriceWei: '6000000', finality }
const account = (role: string, digits: string, balanceWei: string) => ({
  role,
  address: `0x${digits.repeat(10)}`,
  neededWei: '4200000000000000',
  balanceWei,
})

async function openAddDialog(page: Page): Promise<void> {
  // The survey is mocked, so no RPC node is contacted.
  const features = { contracts: 'supported', secondGeneration: 'supported', requests: 'supported', randomness: 'supported' }
  const found = {
    ...base,
    feeKind: 'eip1559',
    tags: { safe: true, finalized: true },
    logRange: 10_000,
    keptState: { kind: 'recent', blocks: 128 },
    isAdded: false,
    profile: { usualBaseFeeWei: '2000000', peakBaseFeeWei: '5000000000', minTipWei: '1', feeCapWei: `${10n ** 18n}`, minChargedShare: 0 },
    features,
    warnings: [],
  }
  await page.route('**/api/v1/chain-surveys', (route) => route.fulfill({ json: found }))
  await open(page, '/chain')
  await page.getByRole('button', { name: 'Add a chain' }).click()
  await expect(page.getByRole('button', { name: /^Polkadot Hub/ })).toBeVisible()
}

/** The chains of the installation. */
export const chainStates: readonly State[] = [
  {
    name: 'chain-local',
    steps: async ({ page }) => {
      await open(page, '/chain')
      await expect(page.getByRole('table', { name: 'Transactions' })).toContainText('Settlement')
    },
  },
  {
    name: 'chain-samples',
    steps: async ({ page }) => {
      await open(page, '/chain')
      await page.getByRole('button', { name: 'Show samples' }).click()
      await expect(page.getByRole('button', { name: 'Make upkeep due' })).toBeVisible()
    },
  },
  {
    name: 'chain-transaction',
    steps: async ({ page }) => {
      await open(page, '/chain')
      const row = page.getByRole('row').filter({ hasText: 'Settlement' }).first()
      await row.getByRole('button', { name: /^Show transaction/ }).click()
      await expect(page.getByRole('dialog').getByText('report.deployment')).toBeVisible()
    },
  },
  {
    name: 'chain-budgets',
    steps: async ({ page }) => {
      await page.route(/\/api\/v1\/chains\/[^/]+\/budgets$/, async (route) => {
        const reply = await route.fetch()
        const budgets = [
          { kind: 'all', of: null, name: null, weiPerDay: '500000000000000000' },
          { kind: 'owner', of: null, name: null, weiPerDay: '0' },
          { kind: 'owner', of: '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY', name: null, weiPerDay: '50000000000000000' },
        ]
        await route.fulfill({ json: { ...(await reply.json()), budgets } })
      })
      await open(page, '/chain')
      const card = page.getByRole('table', { name: 'Gas budgets' })
      await expect(card).toContainText('Each owner')
      await card.scrollIntoViewIfNeeded()
    },
  },
  {
    name: 'chain-budget-dialog',
    steps: async ({ page }) => {
      await open(page, '/chain')
      await page.getByRole('button', { name: 'Set a budget', exact: true }).click()
      await expect(page.getByRole('dialog')).toContainText('A limit of 0 blocks all spending')
    },
  },
  { name: 'chain-add', steps: ({ page }) => openAddDialog(page) },
  {
    name: 'chain-add-checked',
    steps: async ({ page }) => {
      await openAddDialog(page)
      await page.getByRole('dialog').getByLabel('RPC URLs').fill('https://node.example.invalid')
      await page.getByRole('button', { name: 'Check connection' }).click()
      await expect(page.getByText(base.id)).toBeVisible()
    },
  },
  {
    name: 'chain-add-polkadot',
    steps: async ({ page }) => {
      await openAddDialog(page)
      await page.getByRole('dialog').getByText('Polkadot', { exact: true }).first().click()
      await expect(page.getByRole('button', { name: /^Polkadot Asset Hub/ })).toBeVisible()
    },
  },
  {
    name: 'chain-funding',
    fold: true,
    steps: async ({ page }) => {
      const accounts = [account('deployer', '5a1c', '0'), account('relayer', '9e07', '1000000000000000')]
      const setup = { step: 'fund', accounts, problem: null, remedy: null, trial: null }
      const chains = [{ ...base, state: 'adding', isFirst: false, settings: null, nodes: [], setup }]
      await openChanged(page, '/chain', 'chain-settings', () => ({ chains }))
      await expect(page.getByRole('img', { name: /^Payment to the/ })).toHaveCount(2)
    },
  },
  {
    name: 'chain-settings',
    steps: async ({ page }) => {
      await open(page, '/chain')
      await page.getByRole('button', { name: 'Settings' }).click()
      await expect(page.getByRole('dialog').getByLabel('Confirmations', { exact: true })).toBeVisible()
    },
  },
  {
    name: 'run-two-chains',
    steps: async ({ page, fixtures }) => {
      await page.route(/\/events(\?|$)/, () => {})
      await page.route(/\/api\/v1\/chains$/, async (route) => {
        const { chains, ...rest } = await (await route.fetch()).json()
        await route.fulfill({ json: { ...rest, chains: [...chains, { ...chains[0], ...base, local: false, coinUsd: '3012.4' }] } })
      })
      await openChanged(page, `/runs/${fixtures.settled}`, 'runs/0x[0-9a-f]+', (reply) => {
        const own = (reply.events as { type: string; data: object }[]).filter(({ type }) => type !== 'run.ended')
        const there = own
          .filter(({ type }) => type.startsWith('settlement.') && type !== 'settlement.final')
          .map((event) => ({ ...event, data: { ...event.data, slot: 1, chain: base.id } }))
        const events = [...own, ...there].map((event, index) => ({ ...event, seq: index + 1 }))
        const reason = 'Base cannot be reached at node.example.invalid: it timed out.'
        return { ...reply, status: 'settling', endedMs: null, reason, events }
      })
      await expect(page.getByText('In a block, not safe yet')).toBeVisible()
    },
  },
  { name: 'chain-none', steps: withReply('/chain', 'chains', { chains: [], substrateChains: [], localSubstrate: 'stopped' }) },
  { name: 'chain-loading', steps: withReply('/chain', 'chains', 'waits') },
  { name: 'chain-failed', steps: withReply('/chain', 'chains', 'fails') },
  {
    name: 'chain-unreachable',
    steps: async ({ page }) => {
      await page.route(/\/api\/v1\/chains$/, async (route) => {
        const reply = await route.fetch().catch(() => undefined)
        if (!reply) return
        const { chains, ...rest } = await reply.json()
        const problem = 'Local chain cannot be reached at 127.0.0.1.'
        await route.fulfill({
          json: { ...rest, chains: chains.map((chain: object) => ({ ...chain, state: 'down', problem, head: null, gasPriceWei: null })) },
        })
      })
      await page.route(/\/api\/v1\/chains\/[^/]+\/blocks/, (route) => route.abort())
      await open(page, '/chain')
      await expect(page.getByRole('alert').first()).toBeVisible()
    },
  },
]
