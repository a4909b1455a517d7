import { expect, it } from 'vitest'
import { hasRunsWithin, lastDueBetween, SAMPLE_FROM_MS } from './run-times'

const HOUR_MS = 3_600_000
const dueAt = (hours: number[]) => (afterMs: number) =>
  hours.map((hour) => SAMPLE_FROM_MS + hour * HOUR_MS).find((ms) => ms > afterMs) ?? null

it.each([
  [0, 100, 50],
  [0, 50, 50],
  [0, 49, 11],
  [0, 10.5, 10],
  [11, 49, null],
  [0, 0.5, null],
])('finds the last due time after hour %d and up to hour %d', (after, until, expected) => {
  const [afterMs, untilMs] = [after, until].map((hour) => SAMPLE_FROM_MS + hour * HOUR_MS)
  expect(lastDueBetween(dueAt([1, 10, 11, 50]), afterMs, untilMs)).toBe(expected && SAMPLE_FROM_MS + expected * HOUR_MS)
})

it.each([
  [[1, 10, 11, 50], 1, 1, false],
  [[1, 10, 11, 50], 1.5, 1, true],
  [[1, 10, 11, 50], 10, 2, false],
  [[1, 10, 11, 50], 11, 2, true],
  [[1, 50, 51], 2, 2, false],
  [[1], 100, 1, undefined],
])('the hours %j have less than %d hours for %i intervals: %s', (hours, span, count, expected) => {
  expect(hasRunsWithin({ next: dueAt(hours), zone: () => undefined }, span * HOUR_MS, count)).toBe(expected)
})
