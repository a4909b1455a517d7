import { expect, test } from 'vitest'
import { ALL_CHECKS, PAGE_CHECKS } from '../health/checks/index'
import { idOf } from '../testing/stand-ins.fixture'
import { advanceAlerts } from './advance-alerts'
import { firstScanDelayMs } from './alert-loop'
import { incidentsOf } from './incidents-of'
import { checksOfScan, findingsOfScan, isAlerted, isRecorded } from './scan-rules'

const NOW_MS = 86_400_000
const ID = idOf(1)
const findingOf = (cause, level, change) => ({
  cause,
  level,
  subject: cause,
  card: cause,
  sinceMs: 0,
  headline: cause,
  harm: '',
  remedy: '',
  ...change,
})
const findings = [
  findingOf('runs_failing', 'failing', { runs: 3, runId: ID }),
  findingOf('open_items', 'failing'),
  findingOf('write_late', 'late'),
  findingOf('backup_overdue', 'advice'),
]
const ALL = findings.map(({ cause }) => cause)

test.each([
  ['a full scan', 'full', ALL_CHECKS, ALL, ALL.slice(0, 3)],
  ['a quick scan, which leaves delays to the full one', 'quick', PAGE_CHECKS, ALL.slice(0, 2), ALL.slice(0, 2)],
])('the checks, alerts and recorded incidents of %s', (_, scope, checks, alerts, history) => {
  const incidents = incidentsOf(ID, findingsOfScan(scope, findings), [], NOW_MS)
  expect([checksOfScan(scope, true), checksOfScan(scope, false)]).toEqual([checks, []])
  expect(advanceAlerts([], incidents, NOW_MS).map(({ alert }) => alert.subject)).toEqual(alerts)
  expect(incidents.filter(isRecorded).map(({ subject }) => subject)).toEqual(history)
})

test('a paused or closed deployment has only the alerts about what its Safes still permit', () => {
  const states = ['healthy', 'late', 'failing', 'paused', 'closed']
  const alertedIn = (subject: string) => states.filter((state) => isAlerted(state, { subject }))
  for (const subject of ['', '(chain) safe_not_granted eip155:1', '(check) safe eip155:1'])
    expect(alertedIn(subject)).toEqual(['healthy', 'late', 'failing'])
  expect(alertedIn('(chain) safe left eip155:1')).toEqual(states)
})

test.each([
  ['when it was due before a crash', 30_000, 30_000],
  ['when it is due, if that is over 20 seconds after a start', 20_001, 20_001],
  ['20 seconds after a start if it is due earlier', 19_999, 20_000],
  ['20 seconds after a start if it is overdue', -10_000, 20_000],
])('the first full scan is %s', (_, dueInMs, delayMs) => {
  expect(firstScanDelayMs(NOW_MS + dueInMs, NOW_MS)).toBe(delayMs)
})
