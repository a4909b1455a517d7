import { numberToHex } from 'viem'
import { expect, test } from 'vitest'
import { retryKey } from '../../protocol/attest/retry'
import { runIdOf } from '../../protocol/observe/witness'
import { findWriteBeforeRestore } from './written-before-restore'

const deploymentId = numberToHex(1, { size: 32 })
const idOf = (key) => runIdOf(deploymentId, key)
const input = { kind: 'state', block: { number: 1, hash: deploymentId, timeMs: 1_000 }, reading: '0x01', crossed: true }
const report = { chain: 'eip155:1', node: 'write', slot: 0, report: { observedAt: 0n, validUntil: 0n } }

test.each([
  ['event:retry1', 'event', true],
  ['event:retry7', 'event:retry1', true],
  ['event', 'event:retry2', true],
  ['event:retry1', retryKey({ run: idOf('event'), slot: 0 }), true],
  ['event:retry1', 'other', false],
])('after a restore, the call of %s counts as made by %s: %s', async (triggerKey, delivered, isMade) => {
  const chain = { call: async ({ data }) => (data.includes(idOf(delivered).slice(2)) ? '0x01' : '0x00') }
  const deps = { gaps: [{ fromMs: 0, toMs: 2_000 }], chains: new Map([[report.chain, chain]]) }
  const run = { id: idOf(triggerKey), deploymentId, triggerKey, input, dueMs: 86_400_000, turn: 'active', prepared: { targets: {} } }
  expect((await findWriteBeforeRestore(deps, { run }, report)) !== null).toBe(isMade)
})
