import { expect, test } from 'vitest'
import { chainWithLogs, settledLog } from '../testing/delivery-logs.fixture'
import { addressOf, idOf } from '../testing/stand-ins.fixture'
import { ANCHOR, CHAIN, RECEIVER } from '../testing/stored-deployments.fixture'
import { findDelivery } from './find-delivery'

const [deployment, run, OWN] = [1, 2, 3].map(idOf)
const logWith = (change) => settledLog({ deployment, run, ...change })
const log = logWith({})
/** The node finds the delivery’s event, but cannot show its values. */
const compared = { hash: log.hash, failure: expect.objectContaining({ code: 'call_unverified' }) }

test.each([
  ['a call that is not delivered', { isDelivered: false }, null],
  ['a call that its own transaction has made', { ownLogs: [log] }, { hash: OWN }],
  ['a call whose transaction only confirmed another', {}, compared],
  ['a call whose event is from another contract', { ownLogs: [{ ...log, address: addressOf(0xb0) }] }, compared],
  ['a call whose event is of another slot', { ownLogs: [logWith({ slot: 1 })] }, compared],
  ['a call whose event is of another run', { ownLogs: [logWith({ run: idOf(9) })] }, compared],
  ['a call whose event shows a revert', { ownLogs: [logWith({ delivered: false })] }, compared],
  ['a feed’s newest write without an event', { isFeed: true, logs: [] }, { hash: '' }],
  ['a feed’s earlier write', { isFeed: true, isDelivered: false }, { hash: log.hash }],
  ['a feed’s write that is missing', { isFeed: true, isDelivered: false, logs: [] }, null],
])('the delivery of %s', async (_, { isFeed = false, isDelivered = true, ownLogs = [], logs = [log] }, expected) => {
  const chain = { ...chainWithLogs(logs), call: async () => idOf(Number(isDelivered)), receipt: async () => ({ logs: ownLogs }) }
  const signed = { deployment, run, slot: 0, receiver: RECEIVER, observedAt: 0n, validUntil: 1n }
  const report = { chain: CHAIN, anchor: ANCHOR, node: 'out', targetIndex: 0, slot: 0, receiver: RECEIVER, payload: '0x12', report: signed }
  const loaded = {
    run: { id: run, deploymentId: deployment, prepared: { targets: { out: [{ feed: isFeed }] } } },
    terms: { validityMs: 1 },
    bundle: { content: { settlements: [] } },
  }
  const deps = { chains: new Map([[CHAIN, chain]]), substrateChains: new Map() }
  expect(await findDelivery(deps, loaded, { report, settlement: { delivered: true, txHash: OWN } })).toEqual(expected)
})
