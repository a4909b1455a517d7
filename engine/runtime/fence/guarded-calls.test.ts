import { numberToHex } from 'viem'
import { expect, test } from 'vitest'
import { retryKey } from '../../protocol/attest/retry'
import { runIdOf } from '../../protocol/observe/witness'
import { relatedIdsOf } from './guarded-calls'

const deploymentId = numberToHex(1, { size: 32 })
const idOf = (key) => runIdOf(deploymentId, key)
const input = { kind: 'state', block: { number: 1, hash: deploymentId, timeMs: 1_000 }, reading: '0x01', crossed: true }

test.each([
  ['event:retry1', 'event', true],
  ['event:retry7', 'event:retry1', true],
  ['event', 'event:retry2', true],
  ['event:retry1', retryKey({ run: idOf('event'), slot: 0 }), true],
  ['event:retry1', 'other', false],
])('the call of %s may have been made by %s: %s', (triggerKey, delivered, isRelated) => {
  expect(relatedIdsOf({ id: idOf(triggerKey), deploymentId, triggerKey, input }, 0).includes(idOf(delivered))).toBe(isRelated)
})
