import { numberToHex } from 'viem'
import { expect, test, vi } from 'vitest'
import { CHAINS, catalogue, workflowOf } from '../../protocol/delivery/workflows.fixture'
import { workOf } from '../../protocol/settle/payload/work'
import * as load from '../runs/load'
import { findCallHolds, findFenceWait } from './check-calls'
import * as describeCall from './describe-call'
import * as readFence from './read-fence'
import * as scanLoop from './scan-loop'

const [DEPLOYMENT, RUN, LOST_RUN] = [1, 2, 3].map((number) => numberToHex(number, { size: 32 }))
const [NOW_MS, VALIDITY_MS] = [1_000_000, 60_000]

function setUp({ text = 'webhook dedupe call', fence, run, unknown = [], unrepeated }) {
  const { content, terms } = workflowOf(text)
  const version = { bundle: { content }, terms: { ...terms, validityMs: VALIDITY_MS } }
  vi.spyOn(load, 'loadVersion').mockResolvedValue(version)
  vi.spyOn(readFence, 'readFence').mockResolvedValue({ state: 'up', isSearched: true, hasUnknownCalls: true, cursors: [], ...fence })
  vi.spyOn(scanLoop, 'awaitRefresh').mockResolvedValue()
  vi.spyOn(describeCall, 'describeCall').mockReturnValue('pay')
  const store = {
    findUnknownCalls: async () => unknown,
    unrepeatedCalls: async () => ({ queuedMs: 0, missingMs: 0, hasCancelledRun: false, ...unrepeated }),
    matchUnknownCalls: vi.fn(),
  }
  const stored = { id: RUN, deploymentId: DEPLOYMENT, kind: 'message', createdMs: NOW_MS, input: null, ...run }
  return { deps: { store, catalogue, clock: { nowMs: () => NOW_MS } }, loaded: { ...version, run: stored } }
}

const [OWNER, SEARCH] = ['the owner resumes the deployment’s calls', 'the chain has been searched for the calls since the restored backup']
const [down, searching] = [{ state: 'down' }, { state: 'searching', isSearched: false }]
const event = { kind: 'event', input: { kind: 'block', block: { number: 1, hash: RUN, timeMs: 500 } } }

test.each([
  ['a message while the fence is down', { fence: down }, undefined],
  ['a new message', {}, OWNER],
  ['a scheduled run', { run: { kind: 'schedule' } }, undefined],
  ['a workflow that also writes a feed', { text: 'webhook dedupe call, feed' }, undefined],
  ['a message during the search', { fence: searching, run: { createdMs: 0 } }, SEARCH],
  ['a scheduled run during the search', { fence: searching, run: { kind: 'schedule' } }, SEARCH],
  ['an expired run during the search', { fence: searching, run: { kind: 'schedule', createdMs: NOW_MS - VALIDITY_MS } }, undefined],
  ['a message whose calls were delivered', { unknown: [{ delivered: true }, { delivered: true }] }, undefined],
  ['a message of whose calls one has reverted', { unknown: [{ delivered: true }, { delivered: false }] }, OWNER],
  ['a delivered message before the search has ended', { fence: { isSearched: false }, unknown: [{ delivered: true }] }, OWNER],
  ['a message from before an unknown call', { unrepeated: { queuedMs: NOW_MS + 1 } }, undefined],
  ['such a message behind a cancelled run', { unrepeated: { queuedMs: NOW_MS + 1, hasCancelledRun: true } }, OWNER],
  ['an event from before an unknown call', { run: event, unrepeated: { missingMs: 501 } }, undefined],
  ['an event from after the unknown calls', { run: event, unrepeated: { missingMs: 500, queuedMs: NOW_MS + 1 } }, OWNER],
])('what %s waits for', async (_, given, awaited) => {
  const { deps, loaded } = setUp(given)
  expect(await findFenceWait(deps, loaded)).toBe(awaited)
})

const report = { node: 'call0', slot: 0, chain: CHAINS.A, receiver: '0x77', payload: '0x1234' }
const twin = { ...report, runId: LOST_RUN, work: workOf(report), delivered: true, status: 'seen', timeMs: 0, updatedMs: NOW_MS, hash: '' }
const own = { ...twin, runId: RUN }

test.each([
  ['a new call', {}, ['calls_held'], 0],
  ['a new call while the fence is down', { fence: down }, [], 0],
  ['a feed', { text: 'webhook feed', node: 'feed0' }, [], 0],
  ['the repeat of a lost run’s call', { fence: down, unknown: [twin] }, ['call_repeats'], 0],
  ['a call that was made only on another chain', { unknown: [{ ...own, chain: CHAINS.B }] }, ['calls_held'], 0],
  ['a message’s delivered call', { unknown: [own] }, [], 1],
  ['a message whose id has another call', { unknown: [{ ...own, work: '0x00' }] }, [], 0],
  ['a retry whose id has another call', { run: { kind: 'call_retry' }, unknown: [{ ...own, work: '0x00' }] }, [], 0],
  ['a block whose id has another call', { run: { kind: 'block' }, unknown: [{ ...own, work: '0x00' }] }, ['calls_held'], 0],
  ['a Form without state', { text: 'form call', run: { kind: 'form' } }, [], 0],
  ['a Form with state', { text: 'form counter call', run: { kind: 'form' } }, ['calls_held'], 0],
])('the holds of %s, and the unknown calls that it accounts for', async (_, { node = report.node, ...given }, codes, matched) => {
  const { deps, loaded } = setUp(given)
  const holds = await findCallHolds(deps, loaded, [{ ...report, node }])
  expect([...holds.values()].map(({ code }) => code)).toEqual(codes)
  expect(deps.store.matchUnknownCalls).toHaveBeenCalledTimes(matched)
})

test('a lost call in another slot of the run holds a call, unless that slot still has the same receiver', async () => {
  const { deps, loaded } = setUp({ fence: down, unknown: [{ ...own, slot: 1, work: '0x00' }] })
  const holdsWith = async (sibling) => [...(await findCallHolds(deps, loaded, [report, { ...report, slot: 1, ...sibling }])).keys()]
  expect(await holdsWith({})).toEqual([])
  expect(await holdsWith({ receiver: '0x88' })).toEqual([0])
})
