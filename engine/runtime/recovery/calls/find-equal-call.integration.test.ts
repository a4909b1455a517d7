import { encodeFunctionData, parseAbi, zeroHash } from 'viem'
import { expect, onTestFinished, test, vi } from 'vitest'
import { encodeSafePayload } from '../../../../bricks/kit/safe/payload'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { triggerItem } from '../../../protocol/record/lost-work'
import { workOf } from '../../../protocol/settle/payload/work'
import { pay, rowGraph } from '../../coordinator/queue.fixture'
import { addressOf, idOf } from '../../testing/stand-ins.fixture'
import { ANCHOR, CHAIN, openStoredDeployments, RECEIVER } from '../../testing/stored-deployments.fixture'
import { findEqualCalls, loadComparedCalls } from './find-equal-call'

const { store, query, deploy, depsAt, addRun, addSettlement, addUnknownCalls } = await openStoredDeployments()
const [DUE_MS, EQUAL_MS, NOW_MS] = [1_000, 700, 10_000]
const PLAIN = { receiver: RECEIVER, payload: '0x1234' }

/** Returns a deployment’s recovered call, and functions that each store another run’s call in one of the places that can have it. */
async function setUp(own = PLAIN) {
  const { id, version } = await deploy(rowGraph(pay))
  function keptCallOf(run, { receiver, payload }, dueMs) {
    const hashes = { deployment: id, run, bundle: idOf(0), payloadHash: idOf(0), setHash: idOf(0) }
    const report = { ...hashes, slot: 0, receiver, deliveryGas: 0, setVersion: '0', observedAt: '0', validUntil: '0' }
    const signed = { signatures: [], signedAct: version.signedAct }
    return { chain: CHAIN, anchor: ANCHOR, payload, report, ...signed, run: { triggerKey: run, dueMs, input: '\0' }, kind: 'stateless' }
  }
  async function addRecovered(call, dueMs, hasItem, validUntilMs = NOW_MS - 1) {
    const run = await addRun(id)
    await store.saveRecoveredCall({ call: keptCallOf(run, call, dueMs), isCounted: false }, null)
    const openItems = hasItem ? [{ ...triggerItem({ reason: 'It has not been delivered.' }), kind: 'call', slot: 0, validUntilMs }] : []
    await store.advance({ run, from: ['due'], to: 'skipped', endedMs: 0, atMs: 0, openItems })
    return { run, slot: 0 }
  }
  async function findTimes(reports) {
    const calls = await loadComparedCalls(depsAt({ nowMs: NOW_MS }), id, reports)
    const timesMs = await findEqualCalls(depsAt({ nowMs: NOW_MS }), id, [...calls.values()])
    return reports.map((one) => timesMs.get(calls.get(one)))
  }
  const report = await addRecovered(own, DUE_MS, true)
  return {
    find: async () => (await findTimes([report]))[0],
    async findEach(payloads) {
      const reports = []
      for (const payload of payloads) reports.push(await addRecovered({ receiver: RECEIVER, payload }, DUE_MS + reports.length, true))
      return findTimes(reports)
    },
    async sent({ receiver, payload, timeMs = EQUAL_MS, ...result }) {
      const run = await addRun(id, 'settled', 0)
      await addSettlement(id, run, result)
      await query('update settlement set receiver = $2, payload = $3, created_ms = $4 where run_id = $1', run, receiver, payload, timeMs)
    },
    unknown: ({ delivered = true, ...other }) =>
      addUnknownCalls(id, { work: workOf({ chain: CHAIN, ...other }), timeMs: EQUAL_MS, status: 'recalled', delivered }),
    recovered: ({ hasItem, validUntilMs, ...other }) => addRecovered(other, EQUAL_MS, hasItem, validUntilMs),
    async retried({ hasEnded, receiver, payload }) {
      const run = await (hasEnded ? addRun(id, 'failed', 0) : addRun(id))
      const input = { chain: CHAIN, payload, report: { receiver } }
      await query(`update run set kind = 'call_retry', input = $2, due_ms = $3 where id = $1`, run, input, EQUAL_MS)
    },
  }
}

test.each([
  ['a delivered call', 'sent', {}, EQUAL_MS],
  ['a pending call', 'sent', { status: 'broadcast', delivered: null }, EQUAL_MS],
  ['a call whose receiver reverted', 'sent', { delivered: false }, undefined],
  ['an abandoned call', 'sent', { status: 'abandoned', delivered: null }, undefined],
  ['a call with other values', 'sent', { payload: '0x1235' }, undefined],
  ['a call to another receiver', 'sent', { receiver: addressOf(0x88) }, undefined],
  ['a lost call that the chain shows', 'unknown', {}, EQUAL_MS],
  ['a lost call that has reverted', 'unknown', { delivered: false }, undefined],
  ['a recovered call that was delivered', 'recovered', {}, EQUAL_MS],
  ['a recovered call that is an open item too', 'recovered', { hasItem: true }, undefined],
  ['an open item whose report is still valid', 'recovered', { hasItem: true, validUntilMs: NOW_MS }, EQUAL_MS],
  ['a retry that waits in the queue', 'retried', {}, EQUAL_MS],
  ['a retry that has failed', 'retried', { hasEnded: true }, undefined],
])('whether a recovered call is found to equal %s', async (_, place, change, timeMs) => {
  const calls = await setUp()
  await calls[place]({ ...PLAIN, ...change })
  expect(await calls.find()).toBe(timeMs)
})

test('of several equal calls, the closest in time is named', async () => {
  const { sent, find } = await setUp()
  for (const timeMs of [1, DUE_MS + 5, 9_000]) await sent({ ...PLAIN, timeMs })
  expect(await find()).toBe(DUE_MS + 5)
})

test('a page of calls shares one search, and each gets the time of its own equal call', async () => {
  const { sent, recovered, retried, findEach } = await setUp()
  await sent({ ...PLAIN, payload: '0xAA', timeMs: 1 })
  await recovered({ ...PLAIN, payload: '0xbb' })
  await retried({ ...PLAIN, payload: '0xcc' })
  const searches = [vi.spyOn(store, 'madeCallsEndingWith'), vi.spyOn(store, 'runsWithUnstoredCalls')]
  onTestFinished(() => void vi.restoreAllMocks())
  expect(await findEach(['0xdd', '0xcc', '0xbb', '0xaa'])).toEqual([undefined, EQUAL_MS, EQUAL_MS, 1])
  expect(searches.map(({ mock }) => mock.calls.length)).toEqual([1, 1])
})

const abi = parseAbi(['function onReport(bytes metadata, bytes report)'])
const onReport = (run) => ({ receiver: RECEIVER, payload: encodeFunctionData({ abi, args: [run, '0x1234'] }) })
const batch = (key) => (run) => {
  const items = [{ key, calls: [{ rule: 0n, to: RECEIVER, value: 1n, gas: 0, data: '0x1234' }] }]
  return { receiver: SAFE_CALLS_ADDRESS, payload: encodeSafePayload({ safe: addressOf(5), job: idOf(6), run, rules: [], items }) }
}

test.each([
  ['onReport', onReport, EQUAL_MS],
  ['a Safe’s batch', batch(zeroHash), EQUAL_MS],
  ['a Safe’s batch with ids, which the chain checks', batch(idOf(7)), undefined],
])('whether two calls of %s are equal although each names its run', async (_, callOf, timeMs) => {
  const { sent, find } = await setUp(callOf(idOf(1)))
  await sent(callOf(idOf(2)))
  expect(await find()).toBe(timeMs)
})
