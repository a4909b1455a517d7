import { expect, it } from 'vitest'
import { Fault } from '../fault'
import { compareVotes } from './compare-prices'
import { describeComparison } from './votes.fixture'

function compare(text: string, settings = {}) {
  const found = describeComparison(compareVotes, text, { isPrice: true, maxSpread: '5', ...settings })
  return found instanceof Fault ? 'refused' : found
}

it.each([
  ['three give their median', '100 102 900', '102, not 900'],
  ['three may be far apart', '19 38 45', '38, apart'],
  ['two of them must be within a factor of three', '10 30 91', '30, not 91, apart'],
  ['otherwise there is no price', '10 31 94', 'refused'],
  ['a negative price is within no factor', '-1 1 100', 'refused'],
  ['two must be within the max spread', '100 106', 'refused'],
  ['an even split gives no price', '100 101 150 151', 'refused'],
  ['four that are spread out do', '100 120 150 190', '135, apart'],
  ['negative numbers keep the narrow limit', '-100 -130 -170', 'refused'],
])('among exchanges, %s', (_, votes, expected) => expect(compare(votes)).toBe(expected))

it.each([
  ['cannot outvote two dollar markets', '125T 125T 125T 100 101', '101, not 125, not 125, not 125'],
  [
    'cannot do so beside a dollar market that is near them',
    '106.3T 106.3T 106.3T 106.3T 100 100 101.5',
    '100.75, not 106.3, not 106.3, not 106.3, not 106.3',
  ],
  ['cannot outvote one', '125T 125T 100', 'refused'],
  ['confirm it although one of them is wrong', '100T 500T 100', '100, not 500'],
  ['have a vote each without a dollar market', '100T 120T 150T', '120, apart'],
])('markets in one stablecoin %s', (_, votes, expected) => expect(compare(votes)).toBe(expected))

it.each([
  ['alone give their averages', '100>50', '100'],
  ['with different windows meet at the faster average', '60>50 90>50', '60'],
  ['are not moved by one latest price', '100>100 102>200', '101'],
  ['follow an exchange as far as they have moved', '100>50 50', '50'],
  ['follow it no further', '100>90 100>90 71', '90, not 71'],
  ['that are catching up do not blame it', '100>80 100>80 71', '80, apart'],
  ['at rest outvote a wrong exchange', '100>100 100>100 71', '100, not 71'],
  ['that lag do not confirm one exchange', '100>60 40', 'refused'],
  ['that lag make no even split with two exchanges', '100>60 100>60 40 40', '50, apart'],
  ['at rest do', '100>100 100>100 40 40', 'refused'],
  ['side with the live one of two exchanges', '80>50 50 100', '50, not 100'],
  ['that lag do not hold back three exchanges', '100>60 100>60 100>60 100>60 40 45 60', '45, apart'],
  ['at rest do not either, unless they are most of all sources', '100>100 100>100 100>100 40 40 40', '40, not 100, not 100, not 100'],
  ['and one exchange overrule two halted exchanges', '80>50 80>50 50 100 100', '50, not 100, not 100'],
  ['that lag and one halted exchange do not overrule two live ones', '100>60 100>60 50 50 100', '50, not 100'],
  ['that rebound a little still overrule two halted exchanges', '50>53 50>53 53 100 100', '53, not 100, not 100'],
  ['that rebound a little are still evenly split with them', '47>50 50>50 100 100', 'refused'],
  ['in a stablecoin overrule them beside a dollar market', '50>50T 50>50T 50 100 100', '50, not 100, not 100'],
  [
    'in a stablecoin do not overrule them alone',
    '125>125T 125>125T 125>125T 125>125T 100 100 100',
    '100, not 125, not 125, not 125, not 125',
  ],
  ['in ETH do not confirm an exchange by an old average', '53>100* 55', 'refused'],
  ['in ETH do not outvote a right pool that way', '53>100* 100>100 55', 'refused'],
  ['in ETH follow an exchange that agrees with their latest price', '53>100* 53>100* 100', '100'],
  ['break the tie of four exchanges', '50>50 50 50 100 100', '50, not 100, not 100'],
])('pools %s', (_, votes, expected) => expect(compare(votes)).toBe(expected))
