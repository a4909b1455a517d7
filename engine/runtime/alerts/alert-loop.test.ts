import { expect, test, vi } from 'vitest'
import * as loops from '../async/poll-loop'
import * as assess from '../health/assess-deployments'
import { ALL_CHECKS, PAGE_CHECKS } from '../health/checks/index'
import { idOf } from '../testing/stand-ins.fixture'
import { createAlertScanner, startAlertLoop } from './alert-loop'
import * as messenger from './messenger'
import * as unapproved from './unapproved-actions'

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
  ['a full scan', 'fullScan', {}, ALL_CHECKS, ALL, ALL.slice(0, 3)],
  ['a quick scan, which leaves delays to the full one', 'quickScan', {}, PAGE_CHECKS, ALL.slice(0, 2), ALL.slice(0, 2)],
  ['a scan of a paused deployment', 'fullScan', { state: 'paused' }, ALL_CHECKS, [], []],
  ['a scan without an engine', 'fullScan', { isStandby: true }, [], ALL, undefined],
])('the checks, alerts and recorded incidents of %s', async (_, kind, { state = 'failing', isStandby }, checks, alerts, history) => {
  const assessed = vi.spyOn(assess, 'assessDeployments').mockResolvedValue(new Map([[ID, { state, findings }]]))
  vi.spyOn(unapproved, 'processUnapprovedAlerts').mockResolvedValue()
  vi.spyOn(messenger, 'findAlertDestination').mockResolvedValue(undefined)
  const store = {
    alerts: async () => [],
    stopped: async () => [],
    watched: async (ids) => ids.map((id) => ({ id })),
    changedStreaks: async () => [ID],
    changedOpenItems: async () => [],
    recordIncidents: vi.fn(),
    saveAlert: vi.fn(),
  }
  await createAlertScanner({ store, isStandby, clock: { nowMs: () => 86_400_000 } })[kind]()
  expect(assessed.mock.lastCall[1]).toMatchObject({ checks, isEngineUp: !isStandby })
  expect(store.saveAlert.mock.calls.map(([{ subject }]) => subject)).toEqual(alerts)
  expect(store.recordIncidents.mock.lastCall?.[0].map(({ subject }) => subject)).toEqual(history)
})

test.each([
  ['a minute after a start', undefined, 60_000],
  ['when it was due before a crash', 1_030_000, 30_000],
  ['20 seconds after a start if it is overdue', 990_000, 20_000],
])('the first full scan is %s, and the next a minute later', async (_, storedMs, firstMs) => {
  const loop = vi.spyOn(loops, 'startPollLoop').mockReturnValue({})
  let elapsedMs = 0
  const store = {
    scheduleFirstScan: vi.fn(async (dueMs) => storedMs ?? dueMs),
    clearFirstScan: vi.fn(),
    tryLead: async () => null,
    alerts: async () => [],
    changedStreaks: async () => [],
    changedOpenItems: async () => [],
  }
  startAlertLoop({ store, clock: { nowMs: () => 1_000_000 + elapsedMs, monotonicMs: () => 500 + elapsedMs } })
  const counts = []
  for (elapsedMs of [firstMs - 1, firstMs, firstMs + 59_999, firstMs + 60_000]) {
    await loop.mock.lastCall[1]({})
    counts.push(store.clearFirstScan.mock.calls.length)
  }
  expect(counts).toEqual([0, 1, 1, 2])
  expect(store.scheduleFirstScan.mock.calls).toEqual([[1_060_000, 700_000]])
})
