import { expect, test } from 'vitest'
import { incidentsOf } from './incidents-of'

const MINUTE_MS = 60_000
const findingOf = (cause, change) => ({
  cause,
  subject: cause,
  card: cause,
  sinceMs: 0,
  headline: 'Down.',
  harm: 'Lost.',
  remedy: 'Fix.',
  ...change,
})
const down = findingOf('chain_down')
const late = findingOf('write_late', { card: 'chain_down', isSymptom: true })

test.each([
  ['an outage just short of five minutes', [down], [], 5 * MINUTE_MS - 1, []],
  ['an outage of five minutes', [down], [], 5 * MINUTE_MS, ['chain_down']],
  ['a young outage whose alert is open', [down], ['chain_down'], 0, ['chain_down']],
  ['a young outage whose symptom has lasted', [down, late], [], MINUTE_MS, ['chain_down', 'write_late']],
  ['a young outage beside another card', [down, findingOf('open_items')], [], 0, ['open_items']],
  [
    'an outage whose symptom is open for another card',
    [down, { ...late, sinceMs: 1, subject: 'open_items' }, findingOf('open_items')],
    ['open_items'],
    1,
    ['open_items'],
  ],
  ['a write whose deadline has only just passed', [findingOf('write_late', { deadlineMs: 1 })], [], MINUTE_MS, []],
  ['a problem that alerts at once, by a clock that is ahead', [findingOf('relayer_low', { sinceMs: 9 })], [], 0, ['relayer_low']],
  ['a problem within its time of grace', [findingOf('relayer_low', { alertMs: 10 })], [], 9, []],
  ['a copy on hold', [findingOf('restore_unconfirmed')], ['restore_unconfirmed'], 60 * MINUTE_MS, []],
])('the incidents of %s', (_, findings, open, nowMs, subjects) => {
  expect(incidentsOf('0x01', findings, open, nowMs).map(({ subject }) => subject)).toEqual(subjects)
})

test('an incident has its cause’s released code and command, and the streak of a symptom with the same subject', () => {
  const streak = findingOf('runs_failing', { ...late, cause: 'runs_failing', subject: 'chain_down', runs: 3, runId: '0x02' })
  const cause = { ...down, fix: { kind: 'replace_key', command: 'phat seal' } }
  expect(incidentsOf('0x01', [streak, cause], ['chain_down'], 9)).toMatchObject([
    { code: 'chain_unreachable', sinceMs: 0, remedy: 'Fix. The command is: phat seal', mend: null, streak: { runs: 3, lastRunId: '0x02' } },
  ])
})
