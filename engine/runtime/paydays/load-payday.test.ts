import { expect, test, vi } from 'vitest'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { nextAttemptKey } from '../../protocol/chain-watch/event-retry'
import { runIdOf } from '../../protocol/observe/witness'
import * as owed from '../../protocol/paydays/owed-writes'
import * as due from '../../protocol/schedule/due'
import { scheduledKey } from '../../protocol/schedule/due'
import * as load from '../runs/load'
import { idOf } from '../testing/stand-ins.fixture'
import { explainUnpayable, loadPayday } from './load-payday'

const keyed = { node: 'pay', keys: [idOf(1)] }

test.each([
  ['that had no run', {}, 'nothing'],
  ['that draws random numbers', { scheduledOnly: 'draws' }, 'random'],
  ['beside a dated feed', { hasDatedFeed: true }, 'outdated'],
  ['of which only the outcome is signed', { slots: [OUTCOME_SLOT] }, 'nothing'],
  ['whose signed payment has no id', { slots: [OUTCOME_SLOT, 0] }, 'could repeat'],
  ['whose signed payment has an id', { slots: [0], payment: keyed }, 'nothing'],
  ['with such a payment and a feed', { slots: [0], payment: keyed, others: [{ node: 'feed', feed: {} }] }, 'nothing'],
  ['with such a payment and another call', { slots: [0], payment: keyed, others: [{ node: 'call' }] }, 'could repeat'],
])(
  'what stops the late run of a payday %s',
  async (_, { scheduledOnly = 'paydays', hasDatedFeed, slots, payment, others = [] }, obstacle) => {
    vi.spyOn(due, 'triggerOf').mockReturnValue({ scheduledOnly })
    vi.spyOn(owed, 'hasDatedFeed').mockReturnValue(hasDatedFeed)
    const store = { attestations: async () => slots.map((slot) => ({ slot })) }
    const bundle = { content: { settlements: [{ node: 'pay' }, ...others] } }
    const payday = { bundle, run: slots ? {} : null, payments: [payment ?? { node: 'pay' }] }
    expect((await explainUnpayable({ store }, payday)) ?? 'nothing').toContain(obstacle)
  },
)

const KEYS = [scheduledKey('cron', 100)]
for (const at of [0, 1]) KEYS.push(nextAttemptKey(KEYS[at]))

test.each([
  ['no run', [], undefined, 'dismissed', { triggerKey: KEYS[0], n: 1, isDismissed: false }],
  ['two late runs', [0, 1, 2], 0, 'retried', { triggerKey: KEYS[2], n: 4, isDismissed: false }],
  ['a dismissed late run, after its other runs were deleted', [2], 2, 'dismissed', { triggerKey: KEYS[2], n: 4, isDismissed: true }],
])('a payday with %s has the key and the version of its newest attempt', async (_, attempts, known, closedAs, expected) => {
  vi.spyOn(load, 'loadVersion').mockImplementation(async (_deps, _id, n) => ({ bundle: {}, n }))
  vi.spyOn(due, 'triggerOf').mockReturnValue({ brick: 'cron' })
  vi.spyOn(owed, 'owedWritesOf').mockReturnValue([])
  const ids = KEYS.map((key) => runIdOf(idOf(1), key))
  const runs = new Map(attempts.map((at) => [ids[at], { triggerKey: KEYS[at], version: at + 2 }]))
  const store = { run: async (id) => runs.get(id) ?? null, itemState: async () => ({ closedAs }) }
  expect(await loadPayday({ store }, { deployment: idOf(1), version: 1, fromMs: 100, run: ids[known] })).toMatchObject(expected)
})
