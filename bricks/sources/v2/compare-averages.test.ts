import { expect, it } from 'vitest'
import { Fault, readDecimal } from '../../kit'
import { describeComparison, votesOf } from '../../kit/sources/votes.fixture'
import { compareAverages, isDistorted, supports } from './compare-averages'

const SPREADS = { maxSpread: '5', spreadLimit: '25' }
function compare(text: string, settings = {}) {
  const found = describeComparison(compareAverages, text, { ...SPREADS, ...settings })
  return found instanceof Fault ? `raise ${/“(.*)”/.exec(found.remedy)[1]}` : found
}

it.each([
  ['100', '105', true],
  ['100', '106', false],
  ['100>101', '106', false],
  ['100>102', '109', true],
  ['100>102', '112', false],
  ['100>50', '70', true],
  ['100>50', '39', true],
  ['100>50', '38', false],
  ['100>50', '106', false],
  ['100>200', '262', true],
  ['100>200', '263', false],
])('the vote %s supports %s: %s', (vote, price, expected) => {
  expect(supports(votesOf(vote)[0], readDecimal(price), SPREADS)).toBe(expected)
})

it.each([
  ['one that lags behind an exchange agrees with it', '100>50 50', '50'],
  ['the price that they are heading for is never the result', '100>50 98>50', '99'],
  ['one that is at rest contradicts an exchange', '100>100 50', 'raise Max spread'],
  ['one that is heading away contradicts it too', '100>120 50', 'raise Max spread'],
  ['one that lags behind a close majority is no dissenter', '100>50 50 51', '50.5'],
  ['a wrong exchange remains a dissenter', '100>50 100>50 200', '100, not 200'],
  ['converted ones yield to an exchange that they support', '70>100* 70>100* 100', '100'],
  ['those in the pair’s own currency do not', '70>100 70>100 100', '70'],
  ['it takes only one of those', '70>100* 70>100 100', '70'],
])('among averages, %s', (_, votes, expected) => expect(compare(votes)).toBe(expected))

it('takes only a converted average that is moving as distorted', () => {
  expect(votesOf('70>100* 70>100 70>70* 70*').map(isDistorted)).toEqual([true, false, false, false])
})
