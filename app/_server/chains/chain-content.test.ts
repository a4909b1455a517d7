import { expect, test } from 'vitest'
import { spendingOf } from './chain-content'

test.each([
  [50, '70'],
  [90, '90'],
])('of 100 spent and 30 returned, the total is never less than the %i of its settlements', (wei, total) => {
  expect(spendingOf({ gas: 0, wei, weiEver: 100, weiReturned: 30 }, null).totalSpentWei).toBe(total)
})

test.each([true, false])('a runway is provisional unless the spending is known: %s', (isKnown) => {
  expect(spendingOf(null, { perDay: 5n, daysLeft: 3, isKnown }).runway.lasts.includes('provisional')).toBe(!isKnown)
})
