import fc from 'fast-check'
import { expect, test } from 'vitest'
import { LOCAL_SUBSTRATE_CHAIN as id } from '../../../../bricks/kit/chains/chain-id'
import { substrateDestination } from '../../destinations/substrate'
import { isLost } from '../lost-call'
import { targetReaderOf } from '../target-reader'
import { BLOCK_MS, chainWithMarks, FINAL, markOf, runOf } from './marks.fixture'
import { wasMarked } from './past-marks'

const target = { chain: id, anchor: runOf(1), receiver: '0x00000007' }
const report = { ...target, deployment: runOf(2), run: runOf(100), slot: 0, observedAt: 100 * BLOCK_MS, validUntil: 120 * BLOCK_MS }
const loaded = { deployment: { id: report.deployment }, terms: { validityMs: 120_000 }, bundle: { digest: report.deployment } }

function depsOf(marks, oldest) {
  const chain = chainWithMarks(marks, oldest)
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
