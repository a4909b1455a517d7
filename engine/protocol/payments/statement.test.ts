import { expect, test } from 'vitest'
import { periodOf } from './statement'
import { findStatementGaps, isIncomplete } from './statement-gaps'

const at = (time: string) => Date.parse(`${time}Z`)

test.each([
  [{ month: '2028-02' }, '2028-02-01', '2028-03-01'],
  [{ month: '2026-12' }, '2026-12-01', '2027-01-01'],
  [{ from: '2027-01-31', to: '2027-01-31' }, '2027-01-31', '2027-02-01'],
])('the period %j has whole days in UTC', (named, from, until) => {
  expect(periodOf(named)).toEqual({ fromMs: at(`${from}T00:00`), untilMs: at(`${until}T00:00`) })
})

const searched = (until: string, unsearched?: string) => ({
  expiryMs: null,
  untilMs: at(until),
  unsearchedUntilMs: unsearched ? at(unsearched) : null,
})

test.each([
  ['is covered', '2027-02-01T00:20', [searched('2027-02-01T00:00')], []],
  ['has ended, but its last blocks are not final', '2027-02-01T00:05', [searched('2027-01-31T23:50')], ['search_behind']],
  ['goes on', '2027-01-10T12:00', [searched('2027-01-10T11:45')], ['period_open']],
  ['goes on, and the search has stalled', '2027-01-10T12:00', [searched('2027-01-09T12:00')], ['search_behind']],
  ['has a job that was never searched', '2027-03-01T00:00', [searched('2027-03-01T00:00'), undefined], ['search_behind']],
  ['has one job that lags', '2027-03-01T00:00', [searched('2027-03-01T00:00'), searched('2027-01-20T00:00')], ['search_behind']],
  ['starts in unsearched blocks', '2027-03-01T00:00', [searched('2027-03-01T00:00', '2027-01-01T00:00')], ['history_missing']],
  ['starts after the unsearched blocks', '2027-03-01T00:00', [searched('2027-03-01T00:00', '2026-12-31T23:59')], []],
  ['its deployment was closed in', '2027-03-01T00:00', [{ ...searched('2027-01-20T00:02'), expiryMs: at('2027-01-20T00:00') }], []],
  ['has no job', '2027-01-10T12:00', [], []],
])('the gaps of a January that %s', (_, now, jobs, codes) => {
  const gaps = findStatementGaps({ period: periodOf({ month: '2027-01' }), jobs, withoutAmount: 0, mayApprove: false, nowMs: at(now) })
  expect(gaps.map(({ code }) => code)).toEqual(codes)
})

test('a statement says that it leaves out approvals, and is not incomplete for that', () => {
  const gaps = findStatementGaps({ period: {}, jobs: [], withoutAmount: 0, mayApprove: true, nowMs: 0 })
  expect([gaps.map(({ code }) => code), isIncomplete(gaps)]).toEqual([['approvals_excluded'], false])
})
