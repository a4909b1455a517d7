import { zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { recoverSigner } from '../../../adapters/vault/keys'
import { bundleOf, graphOf } from '../../../analysis/rehearse/record.fixture'
import { digestOfReport, withBigints } from '../../../protocol/attest/families'
import { CHAINS } from '../../../protocol/delivery/workflows.fixture'
import { runIdOf } from '../../../protocol/observe/witness'
import { foldFailedDeliveries } from '../../../protocol/record/failed-deliveries'
import { catalogue, keyAt, OPERATORS, STRANGER } from '../../member/fake-deps.fixture'
import { payoutBundle, taskOf } from '../../member/task.fixture'
import { addressOf, idOf } from '../../testing/stand-ins.fixture'
import { openStoredVersions } from '../stored-versions.fixture'
import { readReport, recordDelivery } from './check-calls'
import { recallCalls } from './recall-calls'
import { reconcileCalls } from './recall-loop'

const { store, client, deploy } = await openStoredVersions()
const task = taskOf('named', payoutBundle)
const [A, B, C] = OPERATORS
const depsAt = (nowMs) => ({
  store,
  catalogue,
  recover: recoverSigner,
  chains: new Map(),
  substrateChains: new Map(),
  clock: { nowMs: () => nowMs },
})
const openItemsOf = async (id) =>
  (await client.query('select reason from open_item where deployment_id = $1 and closed_ms is null', [id])).rows

/** Returns a call that is valid until the time 10. A later run repeats it, so its nodes are not asked for more signatures. */
function callOf(deployment, { triggerKey = 'cron:0', signers = [A, B, C], chain = CHAINS.A } = {}) {
  const isSubstrate = chain === CHAINS.S
  const report = {
    deployment,
    bundle: zeroHash,
    setVersion: '1',
    run: runIdOf(deployment, triggerKey),
    slot: 0,
    receiver: isSubstrate ? '0x00000001' : addressOf(1),
    payloadHash: zeroHash,
    deliveryGas: 0,
    setHash: zeroHash,
    observedAt: '0',
    validUntil: '10',
  }
  const place = { chain, anchor: isSubstrate ? idOf(2) : addressOf(2) }
  const signatures = signers.map((signer) => keyAt(signer).sign(digestOfReport(withBigints(report), place)))
  return {
    ...place,
    report,
    signatures,
    payload: '0x12',
    signedAct: task.signedAct,
    run: { triggerKey, dueMs: 0, input: null },
    kind: 'repeated',
  }
}

test.each([
  ['was delivered', { verdict: 'same' }, { items: 0, isDone: true }],
  ['is delivered and not final', { verdict: 'same', nowMs: 10 }, { items: 0, isDone: false }],
  ['has expired undelivered', {}, { items: 1, isDone: true }],
  ['can still be delivered', { nowMs: 10 }, { items: 1, isDone: false }],
  ['has another call in its slot', { verdict: 'different' }, { items: 1, isDone: true, code: 'call_differs' }],
  ['cannot be read, but has a quorum’s signatures', { verdict: 'unknown' }, { items: 0, isDone: true }],
  [
    'cannot be read, and has fewer signatures',
    { verdict: 'unknown', signers: [A, B, B, STRANGER] },
    { items: 1, isDone: true, code: 'call_unverified' },
  ],
  ['cannot be read on a Substrate chain', { verdict: 'unknown', signers: [A], chain: CHAINS.S }, { items: 0, isDone: true }],
])('a recovered call that %s', async (_, { verdict, nowMs = 11, ...given }, expected) => {
  const id = await deploy(task)
  const [deps, call] = [depsAt(nowMs), callOf(id, given)]
  const record = (reading) => recordDelivery(deps, { call, isCounted: true }, reading, { version: 1, status: 'skipped', q: 3 })
  // A delivery must withdraw the item that an earlier check has opened.
  if (expected.items === 0) await record({ isDelivered: false, isFinal: false })
  const isDelivered = async () => verdict !== undefined
  const chain = { isDelivered, wasDelivered: isDelivered, compareCall: async () => ({ verdict }) }
  const { isDone } = await record(await readReport(deps, chain, call, 3))
  const [failure] = foldFailedDeliveries(await store.events(call.report.run, 0))
  expect({ items: (await openItemsOf(id)).length, isDone, code: failure?.code }).toEqual(expected)
})

test.each([
  ['a restore', true, 1],
  ['a transfer', false, 0],
])('the items of simulated workers’ webhook after %s', async (_, isRestored, count) => {
  const nodes = { start: ['webhook', { trustGateway: true }], value: ['constant', { value: '5' }], write: ['feed-write'] }
  const id = await deploy(taskOf('drawn', bundleOf(graphOf(nodes, 'start.run>value.run value.value>write.value'))))
  const restoredMs = Date.UTC(2026, 5, 1)
  const gaps = [
    { fromMs: 0, toMs: 1 },
    { fromMs: Date.UTC(2026, 4, 17), toMs: restoredMs },
  ]
  await recallCalls({ ...depsAt(0), gaps }, { id, version: 1, requests: 0, isRestored })
  expect(await openItemsOf(id)).toEqual(Array(count).fill({ reason: expect.stringContaining('2026-05-17') }))
  expect(await store.dueRecalls(restoredMs)).not.toContainEqual(expect.objectContaining({ id }))
})

test('paydays are checked after all recalled calls, so that a payday whose call the nodes return gets no second item', async () => {
  const id = await deploy(taskOf('drawn', payoutBundle))
  await client.query('update deployment set recalls_due = 1 where id = $1', [id])
  // These are more calls than one batch holds.
  for (let at = 0; at <= 100; at++)
    await store.saveRecoveredCall({ call: callOf(id, { triggerKey: `cron:${at}`, signers: [] }), isCounted: true }, 0)
  const backlogs = []
  async function duePaydays() {
    backlogs.push([...(await store.dueRecalls(0)), ...(await store.dueRecoveredCalls(11, 1))])
    return []
  }
  await reconcileCalls({ ...depsAt(11), store: { ...store, duePaydays } })
  expect(backlogs).toEqual([[]])
  expect(await openItemsOf(id)).toHaveLength(101)
  expect(await store.dueRecoveredCalls(60_000, 200), 'calls whose chain cannot be read are checked again').toHaveLength(101)
}, 60_000)
