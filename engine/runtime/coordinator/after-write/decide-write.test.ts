import { expect, test } from 'vitest'
import { combineTargetResults, judgeTarget } from './decide-write'

const delivered = { transaction: '0x01' }
const failed = { reason: 'The vault is locked.' }
const partly = { kind: 'failed', reason: 'The vault is locked. 1 of 2 targets received the call.' }

test.each([
  ['is delivered if all have received it', [delivered, { transaction: '0x02' }], { kind: 'delivered', ...delivered, outputs: {} }],
  ['has failed if only the first has received it', [delivered, failed], partly],
  ['has failed if only the last has received it', [failed, delivered], partly],
  ['has no result while one is undecided', [delivered, undefined], undefined],
])('a write to several targets %s', (_, targets, result) => {
  expect(combineTargetResults(targets)).toEqual(result)
})

const taken = (code) => ({ hash: '', failure: { code, message: 'The slot is taken.' } })
const mismatch = { review: { mismatch: { message: 'The items differ.' } }, settlement: { txHash: '0x01' } }

test.each([
  ['was found', { found: { hash: '0x01' } }, 'delivered'],
  ['has expired undelivered', { wasDelivered: false }, 'failed'],
  ['can still be delivered', {}, undefined],
  ['is delivered, but not found yet', { wasDelivered: true }, undefined],
  ['has another call in its slot', { found: taken('call_differs') }, 'failed'],
  ['cannot be compared yet', { found: taken('call_unverified') }, undefined],
  ['cannot be compared after its expiry', { found: taken('call_unverified'), wasDelivered: true }, 'write_result_unknown'],
  ['was held as a repeat', { wasDelivered: false, slot: { failure: { code: 'call_repeats' } } }, 'write_result_unknown'],
  ['has other items in another transaction', { found: { hash: '0x02' }, slot: mismatch, isOtherCall: true }, 'write_result_unknown'],
  ['has other items in its own transaction', { found: { hash: '0x01' }, slot: mismatch, isOtherCall: true }, 'delivered'],
  ['seems to have other items, but compares as the same', { found: { hash: '0x02' }, slot: mismatch }, 'delivered'],
])('the result of a write whose call %s', (_, { found = null, wasDelivered, isOtherCall = false, slot }, expected) => {
  const result = { state: 'failed', report: { receiver: '0x77' }, ...slot }
  const judge = () => combineTargetResults([judgeTarget(result, { found, wasDelivered, isOtherCall })])?.kind
  if (expected === 'write_result_unknown') expect(judge).toThrow(expect.objectContaining({ code: expected }))
  else expect(judge()).toBe(expected)
})
