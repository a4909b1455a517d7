import { expect, test } from 'vitest'
import { incidentsOfStop, isStopAlertActive } from './admin-stops'

const stoppedAt = (atMs) => ({ id: '0x01', stop: { action: 'pause', atMs, reason: 'Abuse.' } })
const [alert] = incidentsOfStop(stoppedAt(1))

test.each([
  ['the same stop', stoppedAt(1), alert, true],
  ['a stop that was lifted', { id: '0x01', stop: null }, alert, true],
  ['an earlier stop', { id: '0x01', stop: { action: 'close', atMs: 2, reason: 'Abuse.' } }, alert, false],
  ['another problem', { id: '0x01', stop: null }, { ...alert, code: 'run_late' }, false],
])('whether a stopped deployment keeps the alert of %s', (_, stopped, stored, isKept) => {
  expect(isStopAlertActive(stopped, stored)).toBe(isKept)
})
