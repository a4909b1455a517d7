import { compact } from '@polkadot-api/substrate-bindings'
import { bytesToHex, concatHex, numberToHex, zeroHash } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { bricks } from '../../../../bricks'
import { Fault } from '../../../../bricks/kit'
import { assetHub as metadata } from '../../../../bricks/kit/substrate/asset-hub.fixture'
import { substrateCallConfig } from '../../../../bricks/substrate-call/config'
import { encodePayload } from '../../../../bricks/substrate-call/encode'
import { connect } from '../../../adapters/prisma/connect'
import { createStore } from '../../../adapters/prisma/store'
import { createTestDatabase } from '../../../adapters/prisma/test-database'
import { sampleAct } from '../../../protocol/deploy/sample-act.fixture'
import { encodeMark } from '../../../protocol/polkadot/feed-value'
import { callOfIntent } from '../../../protocol/polkadot/intent-call'
import { NO_COLLECTION } from '../../../protocol/polkadot/proxy-record'
import { catalogueOf } from '../../../workflow/compile/catalogue'
import { substrateDestination } from '../../destinations/substrate'
import { payoutBundle } from '../../member/task.fixture'
import { recordMarkedRun } from '../../substrate/settlements'
import { dueRun } from '../../testing/runs.fixture'
import { confirmDelivery } from '../results/confirm-delivery'
import { compareMarkedCall } from './compare-marked-call'

const catalogue = catalogueOf(bricks)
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

const database = await createTestDatabase()
const [client, store] = [await connect(database.url), createStore(database.url, { connections: 1 })]
afterAll(() => Promise.all([client.end(), store.close()]).then(database.drop))

const { run } = report

beforeAll(async () => {
  const id = report.deployment
  await client.query(`
    insert into owner (key, balance_pha, created_ms) values ('0x01', 0, 0);
    insert into owner_act (owner_key, nonce, action, act, message, signature, created_ms) values ('0x01', 0, 'deploy', '{}', '', '', 0);
    insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
      values ('${id}', '0x01', 0, '', 'running', 1, 1, 0, 0)`)
  await client.query('insert into bundle (cid, text, created_ms) values ($1, $2, 0)', [payoutBundle.id, payoutBundle.text])
  await client.query('insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ($1, 1, $2, $3, 0)', [
    id,
    payoutBundle.id,
    { act: sampleAct(), signature: `0x${'11'.repeat(64)}` },
  ])
  await store.recordRun({ ...dueRun({ deployment: id, triggerKey: 'interval:1', input: {} }), run })
  const committee = { n: 1, f: 0, q: 1, epoch: 0, members: [] }
  const prepared = { committee, randomness: zeroHash, epochBlock: '0', targets: {}, stateVersion: 0, note: '' }
  await store.advance({ run, from: ['due'], to: 'settling', prepared, atMs: 1 })
})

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

  await client.query('delete from settlement')
  const body = {
    ...signed.report,
    bundle: zeroHash,
    setVersion: 0,
    payloadHash: zeroHash,
    setHash: zeroHash,
    deliveryGas: 0,
    validUntil: 20_000n,
  }
  await store.queueSettlements([{ ...signed, run, slot: 0, receiver: report.receiver, report: body }], 1)
  const deps = { store, catalogue, clock: { nowMs: () => 2 }, chains: new Map(), substrateChains: new Map([[call.chain, chain]]) }
  await recordMarkedRun(deps, await store.settlements(run), { ...(await chain.final()), hash: zeroHash })
  expect(await store.settlements(run)).toMatchObject([{ status: verdict === 'same' ? 'final' : 'abandoned' }])
})

test('a mark’s time proves nothing if a restore may have lost a report of that time', async () => {
  const chain = chainOf([OURS], pruned)
  expect(await compareMarkedCall(chain, call, 701)).toMatchObject({ verdict: 'unknown' })

  async function failureAfterRestoreAt(toMs) {
    const deps = { chains: new Map(), substrateChains: new Map([[call.chain, chain]]), gaps: [{ toMs }] }
    return (await confirmDelivery(deps, { run: { turn: 'active' }, terms: { validityMs: 10 } }, call)).failure?.code
  }
  expect([await failureAfterRestoreAt(690), await failureAfterRestoreAt(691)]).toEqual([undefined, 'call_unverified'])
})

test.each([
  ['delivered if its call is the same', OURS, { type: 'settlement.skipped' }],
  ['failed if its call differs', OTHER, { type: 'settlement.failed', data: { code: 'call_differs' } }],
])('a message that is repeated after a restore is not sent, and counts as %s', async (_, payload, event) => {
  const store = { advance: vi.fn(async () => true), queueSettlements: vi.fn() }
  const substrateChains = new Map([[call.chain, chainOf([payload])]])
  const deps = { store, catalogue, clock: { nowMs: () => 0 }, chains: new Map(), substrateChains, gaps: [{ fromMs: 500, toMs: 900 }] }
  const run = { id: report.run, turn: 'active', triggerKey: 'message', dueMs: FINAL }
  await substrateDestination.deliver(deps, { run, terms: { validityMs: 1 } }, [{ report: { ...report, ...repeated } }])
  expect([store.advance.mock.calls, store.queueSettlements.mock.calls]).toMatchObject([[[{ events: [event] }]], [[[], 0]]])
})
