import { expect, test } from 'vitest'
import { isSlotUsed } from './slot-results'

test.each([
  ['delivered', undefined, true],
  ['failed', 'call_differs', true],
  ['failed', 'delivery_reverted', false],
  ['not_due', undefined, false],
])('the slot of a report that is %s (%s) is used: %s', (state, code, isUsed) => {
  expect(isSlotUsed({ state, failure: { code } })).toBe(isUsed)
})
