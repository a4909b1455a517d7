import { expect, it } from 'vitest'
import { Fault } from '../fault'
import { compareSources, minimumOf } from './compare'
import { describeComparison, votesOf } from './votes.fixture'

const SPREADS = { maxSpread: '5', spreadLimit: '25' }
function compare(text: string, settings = {}) {
  const found = describeComparison(compareSources, text, { ...SPREADS, ...settings })
  return found instanceof Fault ? `raise ${/“(.*)”/.exec(found.remedy)[1]}` : found
}

it.each([
  ['a near dissenter still helps to choose the median', '100 102 120', {}, '102, not 120'],
  ['a far dissenter does not', '100 102 200', {}, '101, not 200'],
  ['three providers may be apart', '100 110 120', {}, '110, apart'],
  ['a far source is no part of a majority that is apart', '100 110 200', {}, '110, not 200, apart'],
  ['two providers may not be apart', '100 110', {}, 'raise Max spread'],
  ['three URLs of two providers may not be apart', 'a:100 a:110 120', {}, 'raise Max spread'],
  ['the spread limit ends that', '100 130 170', {}, 'raise Spread limit'],
  ['no percentage spans values that reach zero', '0.00003 -0.00002 0.00001', { maxSpreadAbs: '0' }, 'raise Absolute spread'],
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
])('the sources %s with %j need %i, counting providers: %s', (votes, settings, needed, countsProviders) => {
  expect(minimumOf(votesOf(votes), settings.minSources)).toMatchObject({ needed, countsProviders })
})
