import { describe, expect, test } from 'vitest'
import { agreeBy, largestDeviation, meanTrimmed, median } from '.'
import { inliersOf, policyOf, votesOf } from './votes.fixture'

const TWO_PERCENT = { maxDispersion: '2', maxDispersionAbs: '0' }
const medianOf = (values, tolerance = {}) =>
  agreeBy(() => median({ convention: 'lower', ...TWO_PERCENT, ...tolerance }))(votesOf(values), undefined, policyOf(values.length))
const trimmedMeanOf = (values) =>
  agreeBy(() => meanTrimmed({ ...TWO_PERCENT, trim: '0', digits: 0, rounding: 'down' }))(
    votesOf(values),
    undefined,
    policyOf(values.length),
  )
const price = (amount, more = {}) => ({ amount, base: 'ETH', quote: 'USD', timeMs: 1_000, sources: [], ...more })

describe('the tolerance', () => {
  test('is relative to the magnitude of a negative median', () => {
    expect(medianOf(['-10', '-10.05', '-9.95'])).toMatchObject({ ok: true, outputs: { value: '-10' } })
    expect(inliersOf(medianOf(['-10', '-10.05', '-9.95']))).toEqual(['w0', 'w1', 'w2'])
  })

  test.each([
    ['102', {}, true],
    ['102.0001', {}, false],
    ['98', {}, true],
    ['97.9999', {}, false],
    ['105', { maxDispersionAbs: '5' }, true],
    ['105.0001', { maxDispersionAbs: '5' }, false],
    ['95', { maxDispersionAbs: '5' }, true],
    ['102', { maxDispersionAbs: '1' }, true],
  ])('around 100 at 2 percent: %s with %j is an inlier: %s', (vote, tolerance, isInlier) => {
    expect(medianOf([vote, '100', '100', '100'], tolerance).judgements[0].inlier).toBe(isInlier)
  })

  test('is measured from the median of the chosen convention, which is the lower one for a trimmed mean', () => {
    const votes = ['100', '100', '103', '103']
    expect(inliersOf(medianOf(votes))).toEqual(['w0', 'w1'])
    expect(inliersOf(medianOf(votes, { convention: 'upper' }))).toEqual(['w2', 'w3'])
    expect(inliersOf(trimmedMeanOf(votes))).toEqual(['w0', 'w1'])
  })

  test('keeps outliers out of the result, and reports how far each vote is off', () => {
    const outcome = medianOf(['100', '101', '102', '101.5', '100.5', '500', '500'])
    expect(outcome.outputs).toEqual({ value: '101' })
    expect(medianOf(['100', '100', '90', 'text']).judgements.map(({ offPercent }) => offPercent)).toEqual(['0', '0', '-10', null])
  })
})

describe('an agreed price', () => {
  test('drops a source that exactly f inliers name, even twice or together with an outlier', () => {
    const named = [['z', 'f', 'f'], ['z', 'f'], ['z', 'a'], ['a'], ['a'], []]
    const votes = [...named.map((sources) => price('100', { sources })), price('500', { sources: ['f'] })]
    for (const agree of [medianOf, trimmedMeanOf]) expect(agree(votes).outputs.value.sources).toEqual(['a', 'z'])
  })

  test('has the pair and the lower median time of its inliers', () => {
    const votes = [40, 10, 30, 20].map((timeMs) => price('100', { timeMs }))
    expect(medianOf(votes).outputs.value).toEqual(price('100', { timeMs: 20 }))
  })

  test.each([
    ['another base', price('100', { base: 'BTC' })],
    ['another quote', price('100', { quote: 'EUR' })],
    ['no pair', '100'],
  ])('does not count a vote with %s', (_, other) => {
    expect(inliersOf(medianOf([other, price('100'), price('100'), price('100')]))).toEqual(['w1', 'w2', 'w3'])
  })

  test('breaks a tie between two pairs in the same way in any order', () => {
    const [btc, eth] = [price('1', { base: 'BTC' }), price('1')]
    expect([inliersOf(medianOf([btc, eth])), inliersOf(medianOf([eth, btc]))]).toEqual([['w0'], ['w1']])
  })
})

describe('the trimmed mean', () => {
  const strategy = (settings) =>
    meanTrimmed({ ...TWO_PERCENT, maxDispersionAbs: '99', trim: '0', digits: 0, rounding: 'down', ...settings })
  const meanOf = (values, f, settings) => agreeBy(() => strategy(settings))(votesOf(values), undefined, { n: values.length, f, q: 1 })

  test.each([
    ['drops nothing without faulty workers', 0, {}, '16'],
    ['drops f values at each end', 1, {}, '8'],
    ['drops its share if that is more than f', 1, { trim: '40.0' }, '6'],
    ['rounds its share down', 0, { trim: '39.9' }, '8'],
    ['keeps at least one value', 3, {}, '6'],
    ['has the digits that were asked for', 0, { digits: 1 }, '16.2'],
    ['rounds as was asked', 0, { rounding: 'up' }, '17'],
  ])('%s', (_, f, settings, value) => {
    expect(meanOf(['56', '1', '15', '6', '3'], f, settings).outputs).toEqual({ value })
  })

  test('keeps both middle values of an even number', () => {
    expect(meanOf(['1', '2', '4', '9'], 2).outputs).toEqual({ value: '3' })
  })

  test('has no result without numbers', () => {
    expect(meanOf(['text', true], 0)).toMatchObject({ ok: false, got: 0 })
  })
})

test.each([
  [[], null],
  [['1', '-3', '2'], '-3'],
  [['-1', '0.5'], '-1'],
  [['2', '-2'], '2'],
  [['5', null, '1'], null],
])('the largest of the deviations %j is %s', (deviations, largest) => {
  expect(largestDeviation(deviations)).toBe(largest)
})
