import { expect, test } from 'vitest'
import { DAY_MS } from '../time/day'
import { checkGuards, refuseOutOfRange } from './check-guards'

const FRIDAY_MS = Date.parse('2026-03-06T15:00:00Z')
const check = (time: string, maxAgeDays: number) =>
  checkGuards({ amount: '1', time }, { confirmed: {}, guards: { maxAgeMs: maxAgeDays * DAY_MS } }, FRIDAY_MS)

test.each([
  ['a recent time', '2026-03-06T14:00:00Z'],
  ['Monday’s date on a Friday', '2026-03-09'],
])('accepts %s', (_, time) => {
  expect(check(time, 4)).toBe('ok')
})

test.each([
  ['a future time of day within the max age', '2026-03-06T20:30:00Z', 4, 'timestamp_in_future'],
  ['a date that is further ahead than the max age', '2026-03-09', 2, 'timestamp_in_future'],
  ['a date that is more than a week ahead', '2026-03-16', 30, 'timestamp_in_future'],
  ['a time that is older than the max age', '2026-03-02T14:00:00Z', 4, 'stale_value'],
])('refuses %s', (_, time, maxAgeDays, code) => {
  expect(() => check(time, maxAgeDays)).toThrow(expect.objectContaining({ code }))
})

test.each([
  ['0', { proposedRange: { min: '16', max: '400' } }, true],
  ['1', { proposedRange: { min: '16', max: '400' } }, false],
  ['0', { proposedRange: { min: '0', max: '400' } }, false],
  ['-1', { proposedRange: { min: '', max: '400' } }, false],
  ['-1', { positive: true }, true],
  ['0.01', { positive: true }, false],
  ['-1', {}, false],
])('%s with the guards %j is refused even if all sources give it: %s', (amount, guards, isRefused) => {
  expect(refuseOutOfRange(amount, guards) !== undefined).toBe(isRefused)
})
