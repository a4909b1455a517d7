import { expect, test } from 'vitest'
import { movedDueTime } from './moved-due-time'

const HOUR_MS = 3_600_000

test.each([
  { due: [9, 33], last: 0, stored: 9, moved: 9 },
  { due: [9, 10, 11], last: 9, stored: 10, moved: 10 },
  { due: [8, 32], last: 0, stored: 9, moved: 8 },
  { due: [10, 13], last: 9, stored: 12, moved: 13 },
  { due: [10, 12], last: 9, stored: 11, moved: 12 },
  { due: [8, 9], last: 0, stored: 9, moved: 8 },
  { due: [8, 10], last: 0, stored: 9, moved: 8 },
  { due: [30], last: 0, stored: 9, moved: 30 },
])('with runs at the hours $due and the last at $last, the stored hour $stored becomes $moved', ({ due, last, stored, moved }) => {
  const next = (afterMs) => due.map((hour) => hour * HOUR_MS).find((atMs) => atMs > afterMs) ?? null
  expect(movedDueTime({ next }, { lastMs: last * HOUR_MS, nextMs: stored * HOUR_MS }, (last + 0.25) * HOUR_MS)).toBe(moved * HOUR_MS)
})
