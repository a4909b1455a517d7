import { compact } from '@polkadot-api/substrate-bindings'
import { bytesToHex, concatHex, numberToHex } from 'viem'
import { expect, test, vi } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import { assetHub as metadata } from '../../../../bricks/kit/substrate/asset-hub.fixture'
import { substrateCallConfig } from '../../../../bricks/substrate-call/config'
import { encodePayload } from '../../../../bricks/substrate-call/encode'
import { encodeMark } from '../../../protocol/polkadot/feed-value'
import { callOfIntent } from '../../../protocol/polkadot/intent-call'
import { NO_COLLECTION } from '../../../protocol/polkadot/proxy-record'
import { substrateDestination } from '../../destinations/substrate'
import { recordMarkedRun } from '../../substrate/settlements'
import * as load from '../load'
import { compareMarkedCall } from './compare-marked-call'

const FINAL = 10_000
const word = (number) => numberToHex(number, { size: 32 })
const [OURS, OTHER] = ['0x0007', '0x0008'].map((remoteCall) =>
  encodePayload(substrateCallConfig.parse({ mode: 'transact', destination: 'relay', remoteCall, refundTo: word(5) }), {}),
)
const report = { deployment: word(2), run: word(701), slot: 0, receiver: '0x00000007', observedAt: 701n }
const call = { chain: 'polkadot:test', anchor: word(1), payload: OURS, report }
const repeated = { ...call, report: { ...report, observedAt: 9_999n } }

/** A chain that has delivered each run in the block of its number, and whose block 701 has an update with each of `payloads`. */
function chainOf(payloads, { runs = [50, 700, 701, 702, 3_000], oldest = 0, collection = 7 } = {}) {
  const intent = { kind: 'deliver', account: { address: call.anchor, collection }, counter: 1, lastBlock: 800 }
  const updates = payloads.map((payload) => callOfIntent({ ...intent, reports: [{ report, payload }] }, { metadata, holders: {} }))
  async function block(number) {
    if (number < oldest) throw new Fault('block_pruned', 'State already discarded.', { remedy: '' })
    return { number, hash: number, timeMs: number }
  }
  return {
    block,
    final: () => block(FINAL),
    blockHash: async (number) => number,
    runtimeAt: (number) => block(number).then(() => ({ metadata })),
    extrinsics: async (number) => (number === 701 ? ['0x00', ...updates.map((update) => bytesToHex(update))] : []),
    async storage(_, number) {
      const run = runs.findLast((one) => one <= number)
      if (run === undefined) return null
      return concatHex([bytesToHex(compact.enc(40)), encodeMark({ run: word(run), observedAtMs: run }), `0x${'00'.repeat(17)}`])
    },
  }
}
const pruned = { runs: [701], oldest: FINAL - 256 }

test.each([
  ['this call at an earlier time', chainOf([OURS]), repeated, 'same'],
  ['this call without a collection', chainOf([OURS], { collection: NO_COLLECTION }), repeated, 'same'],
  ['another call', chainOf([OTHER]), repeated, 'different'],
  ['another call of the same time', chainOf([OTHER]), call, 'different'],
  ['another call beside a decoy', chainOf([OTHER, OURS]), repeated, 'unknown'],
  ['a pruned block and another time', chainOf([OURS], pruned), repeated, 'unknown'],
  ['a pruned block and this report’s time', chainOf([OURS], pruned), call, 'same'],
])('a mark with %s settles the call only if it is the same', async (_, chain, signed, verdict) => {
  expect(await compareMarkedCall(chain, signed)).toMatchObject({ verdict })

  vi.spyOn(load, 'loadRun').mockResolvedValue({ run: { prepared: {} }, terms: {} })
  const advance = vi.fn(async () => true)
  const deps = { store: { advance }, clock: { nowMs: () => 0 }, chains: new Map(), substrateChains: new Map([[call.chain, chain]]) }
  await recordMarkedRun(deps, [{ ...signed, run: report.run, slot: 0, status: 'signed' }], await chain.final())
  expect(advance.mock.calls).toMatchObject([[{ settlement: { status: verdict === 'same' ? 'final' : 'abandoned' } }]])
})

test('a mark’s time proves nothing if a restore may have lost a report of that time', async () => {
  expect(await compareMarkedCall(chainOf([OURS], pruned), call, 701)).toMatchObject({ verdict: 'unknown' })
})

test.each([
  ['delivered if its call is the same', OURS, { type: 'settlement.skipped' }],
  ['failed if its call differs', OTHER, { type: 'settlement.failed', data: { code: 'call_differs' } }],
])('a message that is repeated after a restore is not sent, and counts as %s', async (_, payload, event) => {
  const store = { advance: vi.fn(async () => true), queueSettlements: vi.fn() }
  const substrateChains = new Map([[call.chain, chainOf([payload])]])
  const deps = { store, clock: { nowMs: () => 0 }, chains: new Map(), substrateChains, gaps: [{ fromMs: 500, toMs: 900 }] }
  const run = { id: report.run, turn: 'active', triggerKey: 'message', dueMs: FINAL }
  await substrateDestination.deliver(deps, { run, terms: { validityMs: 1 } }, [{ report: { ...report, ...repeated } }])
  expect([store.advance.mock.calls, store.queueSettlements.mock.calls]).toMatchObject([[[{ events: [event] }]], [[[], 0]]])
})
