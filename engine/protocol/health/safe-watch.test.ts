import { expect, test } from 'vitest'
import { DAY_MS } from '../../../bricks/kit/time/day'
import {
  CONFIRM_CLEAR_MS,
  dueStoppedOf,
  isSafeWatchSubject,
  isWatching,
  MAX_STOPPED_READINGS,
  nextClear,
  safeWatchSubjectOf,
} from './safe-watch'

const NOW_MS = 100

test.each([
  ['that were never found clear', null, true],
  ['that were found clear once', { sinceMs: 5, confirmMs: NOW_MS + 1 }, false],
  ['that were found clear a day ago', { sinceMs: 5, confirmMs: NOW_MS }, true],
  ['that were found clear twice', { sinceMs: 5, confirmMs: null }, false],
  ['that were clear before a change or a restore', { sinceMs: 4, confirmMs: null }, true],
])('whether Safes %s are read', (_, clear, expected) => {
  expect(isWatching({ sinceMs: 5, clear }, NOW_MS)).toBe(expected)
})

test.each([
  ['a first clear reading waits for a second', null, true, { sinceMs: 5, confirmMs: NOW_MS + CONFIRM_CLEAR_MS }],
  ['the second ends the watch', { sinceMs: 5, confirmMs: NOW_MS }, true, { sinceMs: 5, confirmMs: null }],
  ['one within the day does not', { sinceMs: 5, confirmMs: NOW_MS + 1 }, true, { sinceMs: 5, confirmMs: NOW_MS + 1 }],
  ['one of an earlier watch does not count', { sinceMs: 4, confirmMs: null }, true, { sinceMs: 5, confirmMs: NOW_MS + CONFIRM_CLEAR_MS }],
  ['a grant that has returned starts it again', { sinceMs: 5, confirmMs: NOW_MS }, false, null],
])('%s', (_, clear, isClear, expected) => {
  expect(nextClear({ sinceMs: 5, clear }, isClear, NOW_MS)).toEqual(expected)
})

test.each([NOW_MS + 1, null])('a stored problem keeps clear Safes watched, with the confirmation at %s', (confirmMs) => {
  expect(isWatching({ sinceMs: 5, clear: { sinceMs: 5, confirmMs }, hasProblems: true }, NOW_MS)).toBe(true)
})

test.each([
  [safeWatchSubjectOf('left', 'eip155:1'), true],
  ['(check) safe eip155:1', false],
  ['(chain) safe_not_granted eip155:1', false],
])('whether a stopped deployment alerts about %s', (subject, expected) => {
  expect(isSafeWatchSubject(subject)).toBe(expected)
})

const [LATER_MS, HOUR_MS] = [9 * DAY_MS, 3_600_000]
const stopped = (id, agoMs, status = 'closed') => ({ id, status, sinceMs: LATER_MS - agoMs })

test.each([
  ['a running deployment takes no turn', [stopped('a', 0, 'running')], {}, []],
  ['one that was paused today is read in every scan', [stopped('a', HOUR_MS, 'paused')], { a: 1 }, ['a']],
  ['one that was closed a day ago waits', [stopped('a', DAY_MS)], { a: HOUR_MS - 1 }, []],
  ['it is read after an hour', [stopped('a', DAY_MS)], { a: HOUR_MS }, ['a']],
  ['the longest unread comes first', [stopped('a', HOUR_MS), stopped('b', DAY_MS)], { a: 1, b: HOUR_MS }, ['b', 'a']],
  ['a change comes before the backlog of a restart', [stopped('a', DAY_MS), stopped('b', 1)], { b: 2 }, ['b', 'a']],
  ['two chains share a turn', [stopped('a', 0), stopped('a', 0)], {}, ['a']],
])('%s', (_, watches, readAgoMs, expected) => {
  const readMs = new Map(Object.entries(readAgoMs).map(([id, agoMs]) => [id, LATER_MS - agoMs]))
  expect(dueStoppedOf(watches, readMs, LATER_MS)).toEqual(expected)
})

test('a scan reads a bounded number of stopped deployments', () => {
  const watches = Array.from({ length: 100 }, (_, id) => stopped(id, DAY_MS))
  expect(dueStoppedOf(watches, new Map(), LATER_MS)).toHaveLength(MAX_STOPPED_READINGS)
})
