import { describe, expect, test } from 'vitest'
import { agreeBy, identical, mode, union } from '.'
import { inliersOf, policyOf, votesOf } from './votes.fixture'

const agree = (strategy, values, n = values.length) => agreeBy(() => strategy)(votesOf(values), undefined, policyOf(n))
const deviationsOf = ({ judgements }) => judgements.map(({ offPercent }) => offPercent)

describe('the quorum', () => {
  test('is reached by exactly q accepted votes', () => {
    expect(agree(identical, ['b', 'a', 'a', 'a'])).toMatchObject({ ok: true, outputs: { value: 'a' } })
  })

  test.each([
    [['a', 'a', 'b', undefined], '2 of 4 workers reported the same value; 3 are needed.'],
    [['a', 'a', undefined, undefined], '2 of 4 workers had a value; 3 are needed.'],
  ])('is missed by %j', (values, message) => {
    expect(agree(identical, values)).toMatchObject({ ok: false, got: 2, need: 3, message })
  })

  test('is that of the whole committee, however few members have voted', () => {
    expect(agree(identical, ['a', 'a', 'a', 'a'], 7)).toMatchObject({ ok: false, message: '4 of 7 workers had a value; 5 are needed.' })
  })

  test('does not count if the strategy combines the votes into no value', () => {
    expect(agree({ ...identical, combine: () => undefined }, ['a', 'a', 'a', 'a']).ok).toBe(false)
  })
})

describe('equal values', () => {
  test('give a deviation only between two numbers', () => {
    expect(deviationsOf(agree(identical, ['100', '100', '110', 'text']))).toEqual(['0', '0', '10', null])
    expect(deviationsOf(agree(identical, ['a', 'a', '110']))).toEqual(['0', '0', null])
  })

  test('break a tie in the same way in any order', () => {
    expect([inliersOf(agree(identical, ['a', 'b'])), inliersOf(agree(identical, ['b', 'a']))]).toEqual([['w0'], ['w1']])
  })

  test.each([
    [{ ignoreCase: true }, ' \tHome  \r\nTEAM Ä ', 'home team Ä'],
    [{ ignoreCase: false }, ' Home ', ' Home '],
    [{ ignoreCase: false, digits: 1 }, '1.25', '1.2'],
    [{ ignoreCase: false }, '1.25', '1.25'],
    [{ ignoreCase: true, digits: 1 }, 'Draw', 'draw'],
    [{ ignoreCase: true, digits: 1 }, ['A'], ['A']],
  ])('with %j, the mode of %j is %j', (settings, vote, value) => {
    expect(agree(mode(settings), [vote]).outputs).toEqual({ value })
  })
})

describe('a union', () => {
  test('has the items that more than f workers list, counting each worker once', () => {
    const outcome = agree(union, [['a', 'x', 'x'], ['a', 'b'], ['b'], ['y']])
    expect(outcome.outputs).toEqual({ value: ['a', 'b'] })
    expect(inliersOf(outcome)).toEqual(['w0', 'w1', 'w2'])
    expect(deviationsOf(outcome)).toEqual(['66.666667', '0', '50', '100'])
  })

  test('that is empty has the workers with an empty list as inliers', () => {
    const outcome = agree(union, [[], [], ['a'], 'text'])
    expect([outcome.outputs, inliersOf(outcome), deviationsOf(outcome)]).toEqual([{ value: [] }, ['w0', 'w1'], ['0', '0', '100', null]])
  })

  test('needs a quorum of lists', () => {
    expect(agree(union, [['a'], ['a'], 'a', 'a'])).toMatchObject({ ok: false, got: 2 })
  })

  test('orders decimals, then numbers, then all other items, whatever order they came in', () => {
    const value = ['-1', '9', '10', -1, 9, 10, 'a', 'b', true]
    for (const list of [value, value.toReversed(), ['b', 10, '10', true, -1, '9', 'a', 9, '-1']])
      expect(agree(union, [list]).outputs).toEqual({ value })
  })
})
