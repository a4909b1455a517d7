import { expect, test } from 'vitest'
import { createNodeHealth } from './node-health'

function open() {
  let nowMs = 0
  const health = createNodeHealth(() => nowMs)
  /** Sets the clock. */
  return (ms: number) => {
    nowMs = ms
    return health
  }
}
const fault = { problem: 'failed' }

test.each([
  ['one fault', 10_000, [0]],
  ['faults that overlap', 10_000, [0, 5_000]],
  ['a second fault', 30_000, [0, 10_000]],
  ['a fault after ten good minutes', 610_000, [0, 600_000]],
  ['many faults', 2_300_000, [0, 4e5, 8e5, 12e5, 16e5, 20e5]],
])('after %s, a node is asked last until %i ms', (_, untilMs, times) => {
  const at = open()
  const healthy = at(0).rank()
  for (const ms of times) at(ms).report(fault)
  expect([at(untilMs - 1).rank() > healthy, at(untilMs).rank()]).toEqual([true, healthy])
})

test('a minor fault is named from the third in a row, and any fault for five minutes', () => {
  const at = open()
  const named = [0, 60_000, 120_000].map((ms) => {
    at(ms).report({ ...fault, kind: 'minor' })
    return at(ms).figures().problem
  })
  expect([...named, at(419_999).figures().problem, at(420_000).figures().problem]).toEqual([null, null, 'failed', 'failed', null])
})

test('a node stays slow for its whole demotion, and is failing only until it serves a request', () => {
  const at = open()
  at(0).report({ ...fault, kind: 'slow' })
  expect(at(0).isFailing()).toBe(false)
  at(1).fail(fault, async () => new Response())
  expect([at(1).isSlow(), at(1).isFailing()]).toEqual([true, true])
  at(2).succeed(1)
  expect([at(2).isFailing(), at(10_000).isSlow()]).toEqual([false, false])
  expect([at(60_000).figures().failed, at(60_001).figures().failed]).toEqual([1, 0])
})

test.each([
  [[], 1_000],
  [[10], 500],
  [[300], 900],
  [[200, 700], 900],
  [[5_000], 2_000],
])('after the latencies %j, another node gets %i ms', (latencies, hedgeMs) => {
  const health = open()(0)
  for (const ms of latencies) health.succeed(ms)
  expect(health.hedgeAfterMs()).toBeCloseTo(hedgeMs)
})

test.each([
  [[0, 5_000], 5_000, 'sent'],
  [[0, 1, 1_999], 1_999, 'sent'],
  [[0, 1, 2_000], 3_999, 'held back'],
  [[0, 1, 2_000], 4_000, 'sent'],
  [[0, 1, 60_000], 74_999, 'held back'],
  [[0, 1, 60_000], 75_000, 'sent'],
])('after failures at %j, a request at %i ms is %s', async (failures, nowMs, outcome) => {
  const at = open()
  for (const ms of failures) at(ms).fail(fault, async () => 'held back')
  expect(await at(nowMs).withBackoff(async () => 'sent')).toBe(outcome)
})
