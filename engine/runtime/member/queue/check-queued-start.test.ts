import { expect, test } from 'vitest'
import { deliveryKey, epochMs, OLDEST_DUE_MS, triggerOf } from '../../../protocol/schedule/due'
import { makeBundle } from '../../../workflow/bundle/make-bundle'
import { compile } from '../../../workflow/compile/compile'
import { messageGraph, signedMessage } from '../../testing/webhook.fixture'
import { evaluateProposal } from '../evaluate-proposal'
import { ACCEPTED, catalogue, EPOCH, NOW_MS, nodeDeps, simulatedDeps, verdictOf, word } from '../fake-deps.fixture'
import { bundleOf, CONSTANT, FEED, proposalOf, taskOf, termsOf, upgradeOf, VALIDITY_MS, withPrepared, withRun } from '../task.fixture'
import { verifyTask } from '../verify-task'
import { checkQueuedStart } from './check-queued-start'

/** How long a webhook’s message stays fresh. */
const FRESH_MS = 600_000
const graph = messageGraph()
const priceBundle = makeBundle(compile(graph, catalogue).compiled)
const named = taskOf('named', priceBundle)
const trigger = triggerOf(priceBundle.content, catalogue)

/** Returns the task of a message that left the queue at `NOW_MS`, unless `queue` says otherwise. */
function queued(queue, { task = named, dueMs = NOW_MS, sentMs = dueMs } = {}) {
  const { body, headers } = signedMessage('{"price":"5"}', sentMs)
  const input = { body, timestamp: headers['x-timestamp'], signature: headers['x-signature'] }
  const triggerKey = deliveryKey('webhook', trigger.delivery.verify(input, dueMs))
  return withPrepared(withRun(task, { triggerKey, input, dueMs }), { queue: queue && { startedMs: NOW_MS, ...queue } })
}

const verify = (task, nowMs = NOW_MS) => verdictOf(verifyTask(task, nodeDeps(nowMs)))
const START = 'The run’s start is before its arrival or in the future.'

test.each([
  ['start at its arrival', { startedMs: NOW_MS }, { startedMs: NOW_MS - 1 }, START],
  ['start 30 s ahead of the member’s clock', { startedMs: NOW_MS + 30_000 }, { startedMs: NOW_MS + 30_001 }, START],
  [
    'be dated 30 s before it was sent',
    { notAfterMs: NOW_MS - 35_000 },
    { notAfterMs: NOW_MS - 35_001 },
    'The report would be dated before its message.',
  ],
])('a queued message may %s, and not a millisecond beyond', async (_, accepted, refused, refusal) => {
  expect(await verify(queued(accepted, { sentMs: NOW_MS - 5_000 }))).toBe(ACCEPTED)
  expect(await verify(queued(refused, { sentMs: NOW_MS - 5_000 }))).toBe(refusal)
})

test('a scheduled run cannot be queued', async () => {
  expect(await verify(withPrepared(taskOf('named'), { queue: { startedMs: NOW_MS } }))).toBe(
    'Only a message or a chain event waits in a queue.',
  )
})

test('a queued run belongs to the epoch of its start', async () => {
  const startedMs = NOW_MS + epochMs
  const task = queued({ startedMs, notAfterMs: NOW_MS })
  expect(await verify(withRun(task, { epoch: EPOCH + 1 }), startedMs)).toBe(ACCEPTED)
  expect(await verify(task, startedMs)).toBe('The run’s epoch is not that of its trigger’s time.')
})

const constantBundle = bundleOf(graph.nodes[0], CONSTANT, FEED)
/** The deploy act expires 10 minutes after `NOW_MS`. It was signed at most an hour before that, by a clock that may be 30 s ahead. */
const SIGNED_MS = NOW_MS + 600_000 - 3_630_000
const upgraded = { ...named, signedAct: upgradeOf(named, 2) }
const datedAt = (dueMs, task = named) => queued({ notAfterMs: dueMs }, { dueMs, task })

test.each([
  ['is not queued', FRESH_MS, queued(undefined)],
  ['is dated while it was fresh', OLDEST_DUE_MS, queued({ notAfterMs: NOW_MS + FRESH_MS })],
  ['is dated later', FRESH_MS, queued({ notAfterMs: NOW_MS + FRESH_MS + 1 })],
  ['is not dated', FRESH_MS, queued({})],
  ['goes to a v1 feed, which ignores its date', FRESH_MS, datedAt(NOW_MS, taskOf('v1', priceBundle))],
  ['provides no feed’s value', OLDEST_DUE_MS, queued({}, { task: taskOf('v1', constantBundle) })],
  ['may have arrived after the deploy act', OLDEST_DUE_MS, datedAt(SIGNED_MS)],
  ['arrived before the deploy act', FRESH_MS, datedAt(SIGNED_MS - 1)],
  ['arrived before an upgrade', OLDEST_DUE_MS, datedAt(SIGNED_MS - 1, upgraded)],
])('a message that %s is accepted for %i ms', async (_, maxAgeMs, task) => {
  expect(await verifyTask(task, simulatedDeps(), { graceMs: epochMs })).toMatchObject({ maxAgeMs })
})

test('a queued chain event keeps the age limit of its trigger', () => {
  const input = { kind: 'block', block: { number: 10, hash: word('block'), timeMs: NOW_MS } }
  const task = withRun(queued({ notAfterMs: NOW_MS }), { input })
  const onBlock = { delivery: null, watch: { kind: 'block' }, freshMs: 5 }
  expect(checkQueuedStart(task, { bundle: priceBundle, catalogue, terms: termsOf(task), trigger: onBlock }, NOW_MS)).toBe(5)
})

test('the report of a message that has waited carries the message’s date, and is valid from its observations', async () => {
  const task = datedAt(NOW_MS - 1_000_000)
  const { outcome } = await evaluateProposal(task, proposalOf(task), nodeDeps(), {})
  expect(outcome.reports[0].report).toMatchObject({ observedAt: BigInt(NOW_MS - 1_000_000), validUntil: BigInt(NOW_MS + VALIDITY_MS) })
})
