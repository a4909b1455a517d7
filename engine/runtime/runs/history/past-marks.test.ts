import { compact } from '@polkadot-api/substrate-bindings'
import fc from 'fast-check'
import { bytesToHex, concatHex, numberToHex } from 'viem'
import { expect, test } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import { LOCAL_SUBSTRATE_CHAIN as id } from '../../../../bricks/kit/chains/chain-id'
import { assetHub } from '../../../../bricks/kit/substrate/asset-hub.fixture'
import { encodeMark } from '../../../protocol/polkadot/feed-value'
import { substrateDestination } from '../../destinations/substrate'
import { scanSubstrate } from '../../fence/scan-substrate'
import { isLost } from '../lost-call'
import { targetReaderOf } from '../target-reader'
import { wasMarked } from './past-marks'

const BLOCK_MS = 6_000
const FINAL = 10_000
const runOf = (number) => numberToHex(number, { size: 32 })
const markOf = (number) => ({ run: runOf(number), observedAtMs: number * BLOCK_MS })
const target = { chain: id, anchor: runOf(1), receiver: '0x00000007' }
const report = { ...target, deployment: runOf(2), run: runOf(100), slot: 0, observedAt: 100 * BLOCK_MS, validUntil: 120 * BLOCK_MS }
const loaded = { deployment: { id: report.deployment }, terms: { validityMs: 120_000 }, bundle: { digest: report.deployment } }

/** A chain on which each mark is delivered in the block of its time, and whose node keeps the states from the block `oldest` on. */
function depsOf(marks, oldest = 0) {
  async function block(number) {
    if (number < oldest) throw new Fault('block_pruned', 'State already discarded.', { remedy: '' })
    return { number, hash: number, timeMs: number * BLOCK_MS }
  }
  async function storage(_, number) {
    const mark = marks.findLast(({ observedAtMs }) => observedAtMs <= number * BLOCK_MS)
    return mark ? concatHex([bytesToHex(compact.enc(40)), encodeMark(mark), `0x${'00'.repeat(17)}`]) : null
  }
  const chain = { block, blockHash: async () => null, storage, final: () => block(FINAL), runtimeAt: async () => ({ metadata: assetHub }) }
  return { chain, chains: new Map(), substrateChains: new Map([[id, chain]]), gaps: [{ fromMs: 500 * BLOCK_MS, toMs: 900 * BLOCK_MS }] }
}

test('the search for a delivery is never wrong, and has an answer whenever the states around it are kept', async () => {
  const height = fc.integer({ min: FINAL - 40, max: FINAL })
  const property = fc.asyncProperty(fc.uniqueArray(height, { maxLength: 30 }), height, height, async (blocks, own, oldest) => {
    const found = await wasMarked(depsOf(blocks.sort((a, b) => a - b).map(markOf), oldest).chain, target, markOf(own))
    if (found !== null || oldest <= own) expect(found).toBe(blocks.includes(own))
  })
  await fc.assert(property)
})

test('a call that later runs hide is signed again only if past states show that it was not delivered', async () => {
  const check = (blocks, oldest) => isLost(targetReaderOf(depsOf(blocks.map(markOf), oldest), id), { ...target, report })
  expect(await check([50, 100, 101, 300])).toBe(false)
  expect(await check([50, 101, 300])).toBe(true)
  await expect(check([50, 100, 300], FINAL - 256)).rejects.toMatchObject({ code: 'retry_refused' })
})

test.each([
  [700, 0],
  [702, 1],
])('after a restore, the message of run %i is sent %i times', async (number, count) => {
  const queued = []
  const store = { advance: async () => true, queueSettlements: async (rows) => queued.push(...rows) }
  const deps = { ...depsOf([700, 701].map(markOf)), store, clock: { nowMs: () => 0 } }
  const run = { id: runOf(number), turn: 'active', triggerKey: 'message', dueMs: FINAL * BLOCK_MS }
  await substrateDestination.deliver(deps, { ...loaded, run }, [{ report: { ...report, payload: '0x' } }])
  expect(queued).toHaveLength(count)
})

test.each([
  ['an archive node', 0, 'complete', [700, 701]],
  ['a node that has pruned them', FINAL - 256, 'unsearchable', [701]],
])('after a restore, the runs since the backup are searched on %s', async (_, oldest, result, found) => {
  const unknown = []
  const store = {
    substrateAccount: async () => ({ pure: { address: target.anchor }, collection: 7 }),
    withoutRecordedCalls: async (_, calls) => calls,
    retryableCalls: async () => [],
    run: async () => null,
    addUnknownCalls: async (_, calls) => unknown.push(...calls.map(({ runId }) => runId)),
    moveCallScans: async () => {},
  }
  const deps = { ...depsOf([50, 700, 701].map(markOf), oldest), store, clock: { nowMs: () => 0 } }
  const cursor = { chain: id, block: null, searchedMs: 0, loaded: { ...loaded, terms: { ...loaded.terms, committee: { n: 4 } } } }
  expect([await scanSubstrate(deps, deps.chain, cursor), unknown.sort()]).toEqual([result, found.map(runOf)])
})
