import { numberToHex } from 'viem'
import { expect, test } from 'vitest'
import { retryKey } from '../../protocol/attest/retry'
import { catalogue, workflowOf } from '../../protocol/delivery/workflows.fixture'
import { runIdOf } from '../../protocol/observe/witness'
import { repeatedByOf } from './check-calls'
import { guardedWritesOf, isDeduplicating, relatedIdsOf } from './guarded-calls'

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

test.each([
  ['interval call, feed', ['call0'], false, null],
  ['interval counter call', ['call0'], false, null],
  ['interval dedupe call', ['call0'], true, 'state'],
  ['interval once call', ['call0'], true, 'state'],
  ['interval dedupe feed', [], true, 'state'],
])('“%s” has the guarded writes %j, and deduplicates: %s', (text, nodes, deduplicates, repeatedBy) => {
  const { content, terms } = workflowOf(text)
  const version = { bundle: { content }, terms }
  expect(guardedWritesOf(catalogue, version).map(({ node }) => node)).toEqual(nodes)
  expect([isDeduplicating(catalogue, version), repeatedByOf(catalogue, version)]).toEqual([deduplicates, repeatedBy])
})

test('the fence does not hold the answer to a request', () => {
  const { content, terms } = workflowOf('interval call')
  content.settlements[0].answer = {}
  expect(guardedWritesOf(catalogue, { bundle: { content }, terms })).toEqual([])
})
