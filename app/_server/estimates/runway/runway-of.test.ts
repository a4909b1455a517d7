import { expect, test } from 'vitest'
import { runwayOf } from './runway-of'

const gated = { measured: null, atLeast: 10n, atMost: 100n }
const webhook = { measured: null, atLeast: 0n, atMost: null }

test('a new deployment counts as if every run writes, and an older one with what it spends', () => {
  expect(runwayOf(1_250n, [gated, { ...gated, measured: 25n }])).toEqual({ perDay: 125n, isUpperBound: true, daysLeft: 10, toSend: 2_600n })
  expect(runwayOf(1_000n, [{ ...gated, measured: 25n }])).toMatchObject({ isUpperBound: false, daysLeft: 40, toSend: 0n })
})

test('an outage does not make a balance seem to last longer than the heartbeat allows', () => {
  expect([0n, 1n].map((measured) => runwayOf(100n, [{ ...gated, measured }]).daysLeft)).toEqual([1, 10])
})

test('the days are unknown without a balance, or with a deployment that has neither a schedule nor a history', () => {
  expect([null, 1_400n, 100n, 0n].map((balance) => runwayOf(balance, [gated, webhook]).daysLeft)).toEqual([null, null, 1, 0])
})
