import { expect, test } from 'vitest'
import { CONFIRM_CLEAR_MS, isWatching, nextClear } from './safe-watch'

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
  ['one of an earlier watch does not count', { sinceMs: 4, confirmMs: null }, true, { sinceMs: 5, confirmMs: NOW_MS + CONFIRM_CLEAR_MS }],
  ['a grant that has returned starts it again', { sinceMs: 5, confirmMs: NOW_MS }, false, null],
])('%s', (_, clear, isClear, expected) => {
  expect(nextClear({ sinceMs: 5, clear }, isClear, NOW_MS)).toEqual(expected)
})
