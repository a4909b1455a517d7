import type { NodeOperatorDetail } from '@/app/_schemas'
import { DAY_MS } from '../../../bricks/kit/time/day'
import { expect, open, openChanged, withReply } from '../shared-steps'
import type { Stage, State } from '../state'

const ONE_OPERATOR_API = 'operators/0x[0-9a-f]{40}'

const operatorOf = (name: string, byte: string, changes: Partial<NodeOperatorDetail> = {}): NodeOperatorDetail => ({
  name,
  address: `0x${byte.repeat(20)}`,
  source: 'added',
  seenMs: Date.now() - 4000,
  isOnline: true,
  isBehind: false,
  about: { program: '1.4.0', bricks: { median: [1] }, chains: ['eip155:31337'], secrets: [], owners: 'any' },
  uptime: {
    percent: 98.2,
    days: Array.from({ length: 24 }, (_, index) => ({
      day: new Date(Date.now() - (23 - index) * DAY_MS).toISOString().slice(0, 10),
      percent: index === 9 ? 60.5 : index === 17 ? 96.3 : 100,
    })),
  },
  runs: { asked: 200, responded: 197, agreed: 196 },
  deployments: [{ id: `0x${'e5'.repeat(32)}`, name: 'ETH/USD feed' }],
  ...changes,
})

const alpine = operatorOf('Alpine Nodes', 'a1')
const newcomer = operatorOf('Delta Validators', 'd4', {
  seenMs: null,
  isOnline: false,
  about: null,
  deployments: [],
  uptime: { percent: null, days: [] },
  runs: { asked: 0, responded: 0, agreed: 0 },
})
/** One operator of each kind: online, offline, from the pool, and never connected. */
export const operators = [
  alpine,
  operatorOf('Baltic Staking', 'b2', { isOnline: false, seenMs: Date.now() - 3_600_000, isBehind: true }),
  operatorOf('Pool c3c3c3c3', 'c3', { source: 'pool', isBehind: true }),
  newcomer,
]

const openList = ({ page }: Stage) => openChanged(page, '/operators', 'operators', (reply) => ({ ...reply, operators }))

/** The list of operators, and the page of one. */
export const operatorsStates: readonly State[] = [
  { name: 'operators-empty', steps: ({ page }) => open(page, '/operators') },
  { name: 'operators-list', steps: openList },
  { name: 'operators-no-pool', steps: withReply('/operators', 'operators', { operators, pool: null }) },
  { name: 'operators-loading', steps: withReply('/operators', 'operators', 'waits') },
  { name: 'operators-failed', steps: withReply('/operators', 'operators', 'fails') },
  {
    name: 'operators-add',
    steps: async ({ page }) => {
      await open(page, '/operators')
      await page.getByRole('button', { name: 'Add operator' }).click()
      await expect(page.getByRole('textbox', { name: 'Name' })).toBeFocused()
    },
  },
  {
    name: 'operators-remove-in-use',
    steps: async (stage) => {
      const { page } = stage
      await page.route(`**/api/v1/operators/${alpine.address}`, (route) => route.fulfill({ json: alpine }))
      await openList(stage)
      await page.getByRole('button', { name: `Remove ${alpine.name}` }).click()
      await expect(page.getByRole('dialog').getByRole('link', { name: 'ETH/USD feed' })).toBeVisible()
    },
  },
  { name: 'operators-one', steps: withReply(`/operators/${alpine.address}`, ONE_OPERATOR_API, alpine) },
  { name: 'operators-one-new', steps: withReply(`/operators/${newcomer.address}`, ONE_OPERATOR_API, newcomer) },
]
