import { expect, test } from 'vitest'
import { RESTORE_SKEW_MS } from '../../protocol/health/restore-skew'
import { triggerItem } from '../../protocol/record/lost-work'
import { pay, rowGraph } from '../coordinator/queue.fixture'
import { loadVersion } from '../runs/load'
import { idOf, OPERATOR_TERMS } from '../testing/stand-ins.fixture'
import { CHAIN, openStoredDeployments, RECEIVER } from '../testing/stored-deployments.fixture'
import { retryIdsOf } from './guarded-calls'
import { recordUnknownCalls } from './record-calls'

const { store, query, deploy, depsAt, addRun } = await openStoredDeployments()
const gaps = [{ fromMs: 50, toMs: 100 }]
const LAST_MS = 100 + 600_000 + RESTORE_SKEW_MS

/** Records one call that the chain shows, and returns the statuses that are then stored for it. */
async function record(loaded, { run = idOf(0xa001), delivered = true, timeMs = 0, isFeed = false, gaps = [] }) {
  const read = async () => (isFeed ? null : { timeMs, payload: '0x1234' })
  const call = { deployment: loaded.id, run, slot: 0, receiver: RECEIVER, hash: idOf(1), delivered, read }
  await recordUnknownCalls(depsAt({ nowMs: 0 }, { gaps }), loaded, CHAIN, [call])
  return (await store.findUnknownCalls(loaded.id, [run], '')).map(({ status }) => status)
}

test.each([
  ['of a run that the database lacks', {}, {}, ['open']],
  ['that is a feed write', {}, { isFeed: true }, []],
  ['that simulated workers signed before a restore', {}, { gaps }, ['open']],
  ['that operators signed before a restore', OPERATOR_TERMS, { gaps, timeMs: LAST_MS }, ['recalled']],
  ['that operators signed after a restore', OPERATOR_TERMS, { gaps, timeMs: LAST_MS + 1 }, ['open']],
])('what is stored for a call %s', async (_, terms, call, statuses) => {
  expect(await record(await deploy(rowGraph(pay), { validityMs: 600_000, ...terms }), call)).toEqual(statuses)
})

const CHANGE_MS = 40
const LAST_SIMULATED_MS = CHANGE_MS + 600_000 + RESTORE_SKEW_MS

test.each([
  ['before the change to operators', CHANGE_MS - 1, 'open'],
  ['while a report of the simulated workers may be valid', LAST_SIMULATED_MS, 'open'],
  ['after those reports have expired', LAST_SIMULATED_MS + 1, 'recalled'],
])('what is stored for a lost call that was made %s', async (_, timeMs, status) => {
  const { id, version, terms } = await deploy(rowGraph(pay), { validityMs: 600_000 })
  const upgrade = { ...version.signedAct, act: { ...version.signedAct.act, terms: { ...terms, ...OPERATOR_TERMS } } }
  await query(
    'insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ($1, 2, $2, $3, $4)',
    ...[id, version.bundleId, upgrade, CHANGE_MS],
  )
  expect(await record({ ...(await loadVersion(depsAt({ nowMs: 0 }), id, 2)), id }, { gaps, timeMs })).toEqual([status])
})

test.each([
  ['closes that item', true, 'matched', 0],
  ['leaves that item open if it reverts', false, 'open', 1],
])('a call that retries an open item %s', async (_, delivered, status, itemsLeft) => {
  const loaded = await deploy(rowGraph(pay))
  const run = await addRun(loaded.id)
  const item = { ...triggerItem({ reason: 'The call reverted.' }), kind: 'call', slot: 0, chain: CHAIN, receiver: RECEIVER, canRetry: true }
  await store.advance({ run, from: ['due'], to: 'failed', endedMs: 0, atMs: 0, openItems: [item] })
  expect(await store.retryableCalls(loaded.id, CHAIN)).toHaveLength(1)
  expect(await record(loaded, { run: retryIdsOf(loaded.id, { run, slot: 0 })[0], delivered })).toEqual([status])
  expect(await store.retryableCalls(loaded.id, CHAIN)).toHaveLength(itemsLeft)
})
