import { expect, test } from 'vitest'
import { resultOrCode } from '../testing/stand-ins.fixture'
import { mayStillExecute } from './may-still-execute'

const EXPIRY_MS = 1_000_000_000
const expired = { chain: 'polkadot:00', run: '0x01', validUntilMs: EXPIRY_MS }
const behind = [{ position: 1, host: 'node.test', reason: 'its finalized block 7 is more than 3 minutes old' }]

test.each([
  ['waits for a node that is catching up', { finalMs: EXPIRY_MS - 1, nodes: behind }, 'node_behind'],
  ['ends on a chain that builds blocks on demand', { finalMs: EXPIRY_MS - 1 }, false],
  ['waits for the cancellation of its approvals', { finalMs: EXPIRY_MS + 1, proposals: [{ run: expired.run }] }, true],
  ['ends once a much later block is final, even if that is old', { finalMs: EXPIRY_MS + 3_600_000, nodes: behind }, false],
])('a delivery that has expired by the clock %s', async (_, { finalMs, nodes = [], proposals = [] }, expected) => {
  const deps = { findBehind: async () => nodes, store: { activeProposals: async () => proposals } }
  expect(await resultOrCode(mayStillExecute({ deps, final: { timeMs: finalMs } }, expired))).toBe(expected)
})
