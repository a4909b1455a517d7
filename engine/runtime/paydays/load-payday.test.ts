import { expect, test } from 'vitest'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { nextAttemptKey } from '../../protocol/chain-watch/event-retry'
import { catalogue } from '../../protocol/delivery/workflows.fixture'
import { runIdOf } from '../../protocol/observe/witness'
import { scheduledKey } from '../../protocol/schedule/due'
import { storedVersionOf } from '../runs/stored-version.fixture'
import { idOf } from '../testing/stand-ins.fixture'
import { explainUnpayable, loadPayday } from './load-payday'
import { rentBundle } from './rent.fixture'

const keyed = { node: 'pay', keys: [idOf(1)] }
const rent = rentBundle()
const feed = ['feed-write@1', { decimals: 0 }]
const withDraw = rentBundle({
  nodes: { draw: ['random@1', { beacon: 'quicknet' }], agree: ['identical@1'], feed },
  wires: ['start.run > draw.run', 'draw.value > agree.value', 'agree.value > feed.value'],
})
const withDatedFeed = rentBundle({
  nodes: { day: ['text-template@3', { template: '{{time:date}}', inputs: { time: 'time' } }], number: ['parse-number@2'], feed },
  wires: ['start.scheduled > day.time', 'day.value > number.value', 'number.value > feed.value'],
})

test.each([
  ['that had no run', {}, 'nothing'],
  ['that is declared', { content: rentBundle({ owedEachTime: true }).content }, 'nothing'],
  ['that draws random numbers', { content: withDraw.content }, 'random'],
  ['beside a dated feed', { content: withDatedFeed.content }, 'outdated'],
  ['of which only the outcome is signed', { slots: [OUTCOME_SLOT] }, 'nothing'],
  ['whose signed payment has no id', { slots: [OUTCOME_SLOT, 0] }, 'could repeat'],
  ['whose signed payment has an id', { slots: [0], payment: keyed }, 'nothing'],
  ['with such a payment and a feed', { slots: [0], payment: keyed, others: [{ node: 'feed', feed: {} }] }, 'nothing'],
  ['with such a payment and another call', { slots: [0], payment: keyed, others: [{ node: 'call' }] }, 'could repeat'],
])('what stops the late run of a payday %s', async (_, { content = rent.content, slots, payment, others = [] }, obstacle) => {
  const store = { attestations: async () => slots.map((slot) => ({ slot })) }
  const bundle = { content: { ...content, settlements: [...content.settlements, ...others] } }
  const payday = { bundle, run: slots ? {} : null, payments: [payment ?? { node: 'pay' }] }
  expect((await explainUnpayable({ store, catalogue }, payday)) ?? 'nothing').toContain(obstacle)
})

const KEYS = [scheduledKey('interval', 100)]
for (const at of [0, 1]) KEYS.push(nextAttemptKey(KEYS[at]))

test.each([
  ['no run', [], undefined, 'dismissed', { triggerKey: KEYS[0], version: { n: 1 }, isDismissed: false }],
  ['two late runs', [0, 1, 2], 0, 'retried', { triggerKey: KEYS[2], version: { n: 4 }, isDismissed: false }],
  [
    'a dismissed late run, after its other runs were deleted',
    [2],
    2,
    'dismissed',
    { triggerKey: KEYS[2], version: { n: 4 }, isDismissed: true },
  ],
])('a payday with %s has the key and the version of its newest attempt', async (_, attempts, known, closedAs, expected) => {
  const ids = KEYS.map((key) => runIdOf(idOf(1), key))
  const runs = new Map(attempts.map((at) => [ids[at], { triggerKey: KEYS[at], version: at + 2 }]))
  const store = {
    run: async (id) => runs.get(id) ?? null,
    itemState: async () => ({ closedAs }),
    version: async (id, n) => storedVersionOf(id, n, rent),
    drawingText: async () => undefined,
  }
  expect(await loadPayday({ store, catalogue }, { deployment: idOf(1), version: 1, fromMs: 100, run: ids[known] })).toMatchObject(expected)
})
