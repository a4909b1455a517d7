import { expect, test } from 'vitest'
import { advanceValues, findUnchanged } from './unchanged-values'

const gold = { subject: 'gold', name: 'Gold', isUndated: true }

/** Each run is an hour, with an amount or a state. */
function follow(runs: string, source = gold) {
  const values = runs.split(' ').reduce((before, run) => {
    const [hour, given] = run.split(':')
    const result = given === 'closed' ? { state: given, amount: '5' } : { state: 'ok', amount: given }
    return advanceValues(before, { atMs: Number(hour) * 3_600_000, results: [{ source, ...result }] })
  }, [])
  return findUnchanged([source], values)
}

test.each([
  ['three equal values in a day', '1:5 2:5 25:5', true],
  ['three equal values in 23 hours', '1:5 2:5 24:5', false],
  ['two equal values in two days', '1:5 49:5', false],
  ['a value that changed in between', '1:5 2:5 3:6 25:5', false],
  ['a day that was mostly closed', '1:5 2:5 3:closed 30:5 31:5', false],
  ['a day of open time around a closure', '1:5 13:5 14:closed 60:5 72:5', true],
  ['a source that is closed now', '1:5 2:5 25:5 26:closed', false],
])('whether a source may have stopped after %s', (_, runs, isReported) => {
  expect(follow(runs)).toMatchObject(isReported ? [{ cause: 'source_unchanged', sinceMs: 3_600_000 }] : [])
})

test('a source whose age is checked gets no such advice, also right after the upgrade that adds the check', () => {
  const dated = { ...gold, isUndated: false }
  expect(follow('1:5 2:5 25:5', dated)).toEqual([])
  expect(findUnchanged([dated], [{ subject: 'gold', seenMs: 1, openMs: 1e9, runs: 9 }])).toEqual([])
})
