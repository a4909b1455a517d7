import { expect, it } from 'vitest'
import { Fault } from '../fault'
import { readDecimal, writeDecimal } from '../numbers/decimal'
import { compareSources, minimumOf } from './compare'
import { attempt, compareAverages, isDistorted, supports } from './compare-averages'

/** In “a:100>80*”, the provider a has an average of 100 that is heading for 80, and was converted from another currency. */
const votesOf = (text: string) =>
  text.split(' ').map((word, at) => {
    const [, provider = `p${at}`, amount, latest, converted] = /^(?:(\w):)?([\d.]+)(?:>([\d.]+))?(\*)?$/.exec(word)
    return { source: { title: `s${at}`, provider }, amount, latest, unconverted: converted && '1' }
  })
const SPREADS = { maxSpread: '5', spreadLimit: '25' }
function compare(text: string, settings = {}, by = compareSources) {
  const votes = votesOf(text)
  const rules = { ...SPREADS, minSources: 2, ...settings }
  const found = attempt(() => by(votes, { ...rules, minimum: minimumOf(votes, rules) }, 'The sources'))
  if (found instanceof Fault) return `raise ${/“(.*)”/.exec(found.remedy)[1]}`
  const left = [...found.outliers, ...found.dissenters].map(({ amount }) => `not ${amount}`)
  return [writeDecimal(found.median), ...left, ...(found.apart ? ['apart'] : [])].join(', ')
}

it.each([
  ['a near dissenter still helps to choose the median', '100 102 120', {}, '102, not 120'],
  ['a far dissenter does not', '100 102 200', {}, '101, not 200'],
  ['three providers may be apart', '100 110 120', {}, '110, apart'],
  ['a far source is no part of a majority that is apart', '100 110 200', {}, '110, not 200, apart'],
  ['two providers may not be apart', '100 110', {}, 'raise Max spread'],
  ['three URLs of two providers may not be apart', 'a:100 a:110 120', {}, 'raise Max spread'],
  ['the spread limit ends that', '100 130 170', {}, 'raise Spread limit'],
  ['a spread limit of 0 turns it off', '100 110 120', { spreadLimit: '0' }, 'raise Max spread'],
  ['a max spread of 0 asks for equal values', '100 101 102', { maxSpread: '0' }, 'raise Max spread'],
  ['two halves that contradict each other give no value', '100 101 115 116', {}, 'raise Max spread'],
  ['halves that are as wide as their gap are only spread out', '100 104 112 116', {}, '108, apart'],
  ['so are halves of which the lower disagrees', '100 106 120 121', {}, '113, apart'],
  ['so are halves of which the upper disagrees', '100 101 115 122', {}, '108, apart'],
  ['a close majority below the minimum is widened', '100 102 120', { minSources: 3 }, '102, apart'],
  ['it is not called apart if that adds nothing', '100 102 200', { minSources: 3 }, '101, not 200'],
  ['three URLs of one provider lose to two providers', 'a:200 a:200 a:200 100 102', {}, '101, not 200, not 200, not 200'],
  ['two URLs of one provider do not outvote another', 'a:200 a:200 100', {}, 'raise Max spread'],
  ['the larger of two close majorities counts', '100 100 104 108 108.5 109 109', {}, '108, not 100, not 100'],
  ['of two equal majorities, the narrower counts', '100 104 107', {}, '104, not 100'],
  ['an even count takes the mean of two', '100 102', {}, '101'],
  ['it takes the lower on request', '100 102', { convention: 'lower' }, '100'],
  ['an outlier has no place in the median', '100 100.2 104', { outliers: '3' }, '100.1, not 104'],
  ['outliers never leave a minority', '100 101 102', { outliers: '0.5' }, '101'],
])('among sources, %s', (_, votes, settings, expected) => expect(compare(votes, settings)).toBe(expected))

it.each([
  ['1 1 1', { minSources: 3 }, 3, false],
  ['a:1 a:1 a:1', { minSources: 3 }, 3, false],
  ['a:1 a:1 1 1', { minSources: 3 }, 2, true],
  ['a:1 a:1 1 1', { minSources: 4 }, 3, true],
  ['a:1 a:1 1 1', { minSources: 1 }, 1, true],
  ['a:1 a:1 a:1 1', { minSources: 3 }, 2, true],
  ['a:1 a:1 1 1', { minSources: 3, spreadLimit: undefined }, 3, false],
])('the sources %s with %j need %i, counting providers: %s', (votes, settings, needed, countsProviders) => {
  expect(minimumOf(votesOf(votes), { ...SPREADS, ...settings })).toMatchObject({ needed, countsProviders })
})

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
])('among averages, %s', (_, votes, expected) => expect(compare(votes, {}, compareAverages)).toBe(expected))

it('takes only a converted average that is moving as distorted', () => {
  expect(votesOf('70>100* 70>100 70>70* 70*').map(isDistorted)).toEqual([true, false, false, false])
})
