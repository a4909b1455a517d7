import { expect, test } from 'vitest'
import { awaitedApprovers, confirmationMessage } from './confirmation'

test('the shortest confirmation is long enough for a Ledger to hash it', () => {
  expect(confirmationMessage(`0x${'11'.repeat(20)}`, `key-${'0'.repeat(32)}`).length).toBeGreaterThan(256)
})

test.each([
  ['first approvers', '', '1ab', 'a', 'b'],
  ['unchanged approvers', '2ab', '2ab', '', ''],
  ['an added approver', '1ab', '1abc', 'a', 'c'],
  ['a threshold that needs an unconfirmed approver', '1ab', '2ab', 'a', 'b'],
  ['a threshold that the confirmed approvers reach', '1abc', '2abc', 'ab', ''],
  ['the removal of the only confirmed approver', '1ab', '1b', 'a', 'b'],
  ['the removal of all approvers', '1ab', '', '', ''],
])('who must confirm for %s', (_, running, next, confirmed, awaited) => {
  const approvers = ([threshold, ...keys]) => threshold && { threshold: Number(threshold), keys }
  expect(awaitedApprovers(approvers(next), approvers(running), [...confirmed])).toEqual([...awaited])
})
