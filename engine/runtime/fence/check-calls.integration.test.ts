import { expect, test } from 'vitest'
import { CHAINS } from '../../protocol/delivery/workflows.fixture'
import { workOf } from '../../protocol/settle/payload/work'
import { graphOf } from '../../workflow/compile/safe-calls.fixture'
import { dedupe, feedWrite, pay, rowGraph, sum } from '../coordinator/queue.fixture'
import { chainWithLogs } from '../testing/delivery-logs.fixture'
import { addressOf, idOf } from '../testing/stand-ins.fixture'
import { CHAIN, openStoredDeployments, RECEIVER } from '../testing/stored-deployments.fixture'
import { findCallHolds, findFenceWait } from './check-calls'

const { query, deploy, depsAt, addRun, addUnknownCalls } = await openStoredDeployments()
const RUN = idOf(0xa001)
const [NOW_MS, VALIDITY_MS] = [1_000_000, 600_000]

const form = ['form@1', { fields: { value: 'decimal' } }]
const out = ['contract-write@4', pay.config]
const formCall = graphOf({ start: form, out }, ['start.value > out.value'])
const formSum = graphOf({ start: form, sum: ['counter@1', sum.config], out }, ['start.value > sum.value', 'sum.value > out.value'])
const callAndFeed = graphOf({ start: form, out, feed: ['feed-write@1', feedWrite.config] }, [
  'start.value > out.value',
  'start.value > feed.value',
])

/** Unless `isUp` is false, another run’s unknown call has raised the fence. The search after a restore never ends, because the node lags. */
async function setUp({ graph = rowGraph(dedupe, pay), isUp = true, isRestored = false, run, unknown = [], queuedMs, hasCancelledRun }) {
  const version = await deploy(graph, { validityMs: VALIDITY_MS })
  const { id } = version
  await addUnknownCalls(id, ...(isUp ? [{}] : []), ...unknown)
  if (queuedMs) await addUnknownCalls(id, { runId: await addRun(id), timeMs: queuedMs })
  if (hasCancelledRun) await addRun(id, 'cancelled', NOW_MS)
  const gaps = isRestored ? [{ fromMs: 50, toMs: 100 }] : []
  const deps = depsAt({ nowMs: NOW_MS }, { gaps, chains: new Map([[CHAIN, chainWithLogs()]]), findBehind: async () => ['node'] })
  const stored = { id: RUN, deploymentId: id, version: 1, kind: 'message', createdMs: NOW_MS, input: null, ...run }
  return { deps, loaded: { ...version, run: stored } }
}

const [OWNER, SEARCH] = [
  'the owner resumes the deployment’s calls',
  'the chain has been searched for calls that this installation has no record of',
]
const searching = { isUp: false, isRestored: true }
const event = { kind: 'event', input: { kind: 'block', block: { number: 1, hash: RUN, timeMs: 500 } } }
const scheduledAt = (createdMs) => ({ kind: 'schedule', createdMs })

test.each([
  ['a message while the fence is down', { graph: rowGraph(pay), isUp: false }, undefined],
  ['a new message', {}, OWNER],
  ['a scheduled run', { run: scheduledAt(NOW_MS) }, undefined],
  ['a workflow that also writes a feed', { graph: callAndFeed }, undefined],
  ['a message during the search', { ...searching, run: { createdMs: 0 } }, SEARCH],
  ['a scheduled run during the search', { ...searching, run: scheduledAt(NOW_MS - VALIDITY_MS + 1) }, SEARCH],
  ['an expired run during the search', { ...searching, run: scheduledAt(NOW_MS - VALIDITY_MS) }, undefined],
  ['a message whose calls were delivered', { unknown: [{ runId: RUN }, { runId: RUN, slot: 1 }] }, undefined],
  ['a message of whose calls one has reverted', { unknown: [{ runId: RUN }, { runId: RUN, slot: 1, delivered: false }] }, OWNER],
  ['a delivered message before the search has ended', { isRestored: true, unknown: [{ runId: RUN }] }, OWNER],
  ['a message from before an unknown call', { queuedMs: NOW_MS + 1 }, undefined],
  ['a message from the time of that call', { queuedMs: NOW_MS }, OWNER],
  ['an earlier message behind a cancelled run', { queuedMs: NOW_MS + 1, hasCancelledRun: true }, OWNER],
  ['an event from before an unknown call', { run: event, unknown: [{ timeMs: 501 }] }, undefined],
  ['an event from after the unknown calls', { run: event, unknown: [{ timeMs: 500 }], queuedMs: NOW_MS + 1 }, OWNER],
])('what %s waits for', async (_, given, awaited) => {
  const { deps, loaded } = await setUp(given)
  expect(await findFenceWait(deps, loaded)).toBe(awaited)
})

const report = { node: 'out', slot: 0, chain: CHAIN, receiver: RECEIVER, payload: '0x1234' }
const twin = { work: workOf(report), status: 'seen', updatedMs: NOW_MS }
const own = { ...twin, runId: RUN }
const other = { ...own, work: '0x00' }

test.each([
  ['a new call', {}, ['calls_held'], 0],
  ['a new call while the fence is down', { isUp: false }, [], 0],
  ['a feed', { graph: rowGraph(feedWrite) }, [], 0],
  ['the repeat of a lost run’s call', { isUp: false, unknown: [twin] }, ['call_repeats'], 0],
  ['a call that was made only on another chain', { unknown: [{ ...own, chain: CHAINS.B }] }, ['calls_held'], 0],
  ['a message’s delivered call', { unknown: [own] }, [], 1],
  ['a message whose id has another call', { unknown: [other] }, [], 0],
  ['a retry whose id has another call', { run: { kind: 'call_retry' }, unknown: [other] }, [], 0],
  ['a block whose id has another call', { run: { kind: 'block' }, unknown: [other] }, ['calls_held'], 0],
  ['a Form without state', { graph: formCall, run: { kind: 'form' } }, [], 0],
  ['a Form with state', { graph: formSum, run: { kind: 'form' } }, ['calls_held'], 0],
])('the holds of %s, and the unknown calls that it accounts for', async (_, given, codes, matched) => {
  const { deps, loaded } = await setUp(given)
  const holds = await findCallHolds(deps, loaded, [report])
  expect([...holds.values()].map(({ code }) => code)).toEqual(codes)
  expect(await query('select from unknown_call where deployment_id = $1 and matched_by = $2', loaded.id, RUN)).toHaveLength(matched)
})

test('a lost call in another slot of the run holds a call, unless that slot still has the same receiver', async () => {
  const { deps, loaded } = await setUp({ isUp: false, unknown: [{ ...other, slot: 1 }] })
  const holdsWith = async (sibling) => [...(await findCallHolds(deps, loaded, [report, { ...report, slot: 1, ...sibling }])).keys()]
  expect(await holdsWith({})).toEqual([])
  expect(await holdsWith({ receiver: addressOf(0x88) })).toEqual([0])
})
