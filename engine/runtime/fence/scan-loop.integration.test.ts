import { expect, test } from 'vitest'
import { CHAINS } from '../../protocol/delivery/workflows.fixture'
import { pay, rowGraph } from '../coordinator/queue.fixture'
import { BLOCK_MS, chainWithMarks, FINAL, markOf, runOf } from '../runs/history/marks.fixture'
import { chainWithLogs } from '../testing/delivery-logs.fixture'
import { idOf, NODE_DOWN } from '../testing/stand-ins.fixture'
import { CHAIN, openStoredDeployments } from '../testing/stored-deployments.fixture'
import { ANY_SLOT } from './record-calls'
import { openCursors } from './scan-cursor'
import { refreshScan, scanCalls } from './scan-loop'

const { store, query, deploy, depsAt } = await openStoredDeployments()
const gaps = [{ fromMs: 50, toMs: 100 }]
const [SEARCHED, OPEN, UNSEARCHABLE] = [
  { searchedMs: 100, unsearchableMs: null },
  { searchedMs: 0, unsearchableMs: null },
  { searchedMs: 0, unsearchableMs: 100 },
]

test.each([
  ['is complete', chainWithLogs(), [], SEARCHED],
  ['waits for more calls', chainWithLogs(), ['node'], OPEN],
  ['lacks the history', chainWithLogs(null), [], UNSEARCHABLE],
  ['fails', { ...chainWithLogs(), head: () => Promise.reject(NODE_DOWN) }, [], UNSEARCHABLE],
])('how a restore’s search is recorded if it %s', async (_, chain, behind, recorded) => {
  const loaded = await deploy(rowGraph(pay))
  const deps = depsAt({ nowMs: 200 }, { gaps, chains: new Map([[CHAIN, chain]]), findBehind: async () => behind })
  const [cursor] = await openCursors(deps, loaded, [])
  await refreshScan(deps, cursor)
  expect(await store.callScans([loaded.id])).toMatchObject([recorded])
})

test('deployments share a search, and one that cannot be loaded stops no other', async () => {
  const ids = []
  for (let at = 0; at < 3; at++) ids.push((await deploy(rowGraph(pay))).id)
  await query(`update deployment_version set signed_act = signed_act - 'signature' where deployment_id = $1`, ids[0])
  const chain = chainWithLogs()
  // A copy of the store has no cached versions.
  await scanCalls(depsAt({ nowMs: 200 }, { store: { ...store }, chains: new Map([[CHAIN, chain]]) }))
  expect([chain.searched, await store.callScans(ids)]).toMatchObject([['0-200'], [{ block: 150n }, { block: 150n }]])
})

test.each([
  [12_000, 12_000],
  [250, 1_000],
])('with a block every %i ms, a deployment’s newest calls are searched again after %i ms', async (blockTimeMs, freshMs) => {
  const [chain, time] = [chainWithLogs([], { blockTimeMs }), { nowMs: 0 }]
  const deps = depsAt(time, { chains: new Map([[CHAIN, chain]]) })
  const [cursor] = await openCursors(deps, await deploy(rowGraph(pay)), [])
  const isSearched = []
  for (const nowMs of [0, freshMs - 1, freshMs]) {
    time.nowMs = nowMs
    await refreshScan(deps, cursor)
    isSearched.push(chain.searched.splice(0).length > 0)
  }
  expect(isSearched).toEqual([true, false, true])
})

async function deployOnSubstrate() {
  const { id } = await deploy(rowGraph(pay), { validityMs: 120_000, targets: { out: [{ chain: CHAINS.S, contract: 'call' }] } })
  const origin = { address: idOf(1), founderKeys: [`0x${'02'.repeat(33)}`], height: 1, index: 1 }
  await query(
    `insert into substrate_account (chain, deployment_id, status, origin, collection) values ($1, $2, 'open', $3, 0)`,
    ...[CHAINS.S, id, origin],
  )
  return id
}

test.each([
  ['without a restore, of pruned states', { gaps: [], isPruned: true }, { ...OPEN, block: 9n }],
  ['after a restore, of pruned states', { isPruned: true }, { ...UNSEARCHABLE, block: null }],
  ['that has reached the restore', {}, { ...SEARCHED, block: 0n }],
  ['that has not reached the restore', { finalMs: 99 }, { ...OPEN, block: 0n }],
  ['of the local chain, which makes blocks on demand', { finalMs: 99, local: true }, { ...SEARCHED, block: 0n }],
])('the cursor of a Substrate chain after a search %s', async (_, { isPruned, finalMs = 100, local, ...given }, recorded) => {
  const id = await deployOnSubstrate()
  // The node serves no block, so it shows the whole history only while that is the first block.
  const chain = { settings: { local }, final: async () => ({ number: isPruned ? 9 : 0, timeMs: finalMs }), block: async () => null }
  await scanCalls(depsAt({ nowMs: 200 }, { gaps, substrateChains: new Map([[CHAINS.S, chain]]), ...given }))
  expect(await store.callScans([id])).toMatchObject([recorded])
})

test.each([
  ['an archive node', 0, [700, 701], { unsearchableMs: null, block: BigInt(FINAL) }],
  ['a node that has pruned them', FINAL - 256, [701], { unsearchableMs: 900 * BLOCK_MS, block: null }],
])('the Substrate runs since a restored backup become unknown calls, as far as they are found on %s', async (_, oldest, found, cursor) => {
  const id = await deployOnSubstrate()
  const blocks = [50, 700, 701]
  const substrateChains = new Map([[CHAINS.S, chainWithMarks(blocks.map(markOf), oldest)]])
  await scanCalls(depsAt({ nowMs: FINAL * BLOCK_MS }, { gaps: [{ fromMs: 500 * BLOCK_MS, toMs: 900 * BLOCK_MS }], substrateChains }))
  const calls = (await store.findUnknownCalls(id, blocks.map(runOf), '')).toSorted((a, b) => a.timeMs - b.timeMs)
  const call = { chain: CHAINS.S, slot: ANY_SLOT, delivered: true, work: null, status: 'open' }
  expect(calls).toMatchObject(found.map((block) => ({ ...call, runId: runOf(block), timeMs: block * BLOCK_MS })))
  expect(await store.callScans([id])).toMatchObject([cursor])
})
