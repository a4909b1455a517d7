// A thin pool is cheap to manipulate, so it has no vote. A pool whose history busy trading has overwritten is treated the same.

import { readDecimal } from '../kit'
import type { Comparison } from '../kit/sources/compare'
import { compareVotes, type PriceRules } from '../kit/sources/compare-prices'
import { stablecoinOf } from '../kit/sources/entry-traits'
import { hasShown } from '../kit/sources/pool-votes'
import type { PricedAnswer } from './read-source'

/**
 * Compares the sound sources. If they are too few, a thin pool that has shown their value counts towards the minimum.
 * @throws {Fault} `sources_disagree`.
 */
export function compareWithThinPools(answers: readonly PricedAnswer[], rules: PriceRules): Comparison<PricedAnswer> {
  const sound = answers.filter(({ weakness }) => !weakness).map((answer) => ({ ...answer, stablecoin: stablecoinOf(answer.entry) }))
  const found = compareVotes(sound, rules, 'The sources')
  const { median, majority, counted = majority } = found
  if (!median || rules.minimum.count(counted) >= rules.minimum.needed) return found
  const confirming = answers.filter((answer) => answer.weakness && hasShown(answer, median, rules))
  return { ...found, majority: [...majority, ...confirming], counted: [...counted, ...confirming] }
}

/** A pool that is the only source has nothing to be compared with. Once it is thin, it still gives a fall that has lasted. */
export function readLonePool(answers: readonly PricedAnswer[]): Comparison<PricedAnswer> | undefined {
  const [pool] = answers
  return pool?.fall === undefined ? undefined : { median: readDecimal(pool.fall), majority: [pool], outliers: [], dissenters: [] }
}
