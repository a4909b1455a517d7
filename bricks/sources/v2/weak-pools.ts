// Liquidity leaves pools in a crash, and busy trading overwrites their history. Such a weak pool is cheap to manipulate, so it has no vote
// while the other sources give a value. If they do not, leaving it out would freeze the feed when it matters most.

import { Fault } from '../../kit'
import { attempt, type Comparison, type ComparisonRules } from '../../kit/sources/compare'
import { isPoolEntry } from '../../kit/sources/entry-traits'
import type { PricedAnswer } from '../read-source'
import { compareAverages, supports } from './compare-averages'

const SUBJECT = 'The sources'

/** Compares the sound sources, and turns to the weak pools only if that gives no value. @throws {Fault} `sources_disagree`. */
export function compareWithWeakPools(answers: readonly PricedAnswer[], rules: ComparisonRules): Comparison<PricedAnswer> {
  const sound = answers.filter(({ weakness }) => !weakness)
  const weak = answers.filter(({ weakness }) => weakness)
  const isEnough = (found: Comparison<PricedAnswer> | Fault | undefined): found is Comparison<PricedAnswer> =>
    found !== undefined && !(found instanceof Fault) && rules.minimum.count(found.majority) >= rules.minimum.needed
  const first = attempt(() => compareAverages(sound, rules, SUBJECT))
  const found =
    isEnough(first) || weak.length === 0 ? first : ([confirm(sound, weak, rules), followFall(sound, weak, rules)].find(isEnough) ?? first)
  if (found instanceof Fault) throw found
  return found
}

/** A weak pool counts towards the minimum if it supports the price that the sound sources agree on. It does not change that price. */
function confirm(sound: readonly PricedAnswer[], weak: readonly PricedAnswer[], rules: ComparisonRules) {
  const found = attempt(() => compareAverages(sound, { ...rules, minimum: { ...rules.minimum, needed: 1 } }, SUBJECT))
  if (found instanceof Fault || !found.median) return undefined
  const { median, majority } = found
  return { ...found, majority: [...majority, ...weak.filter((pool) => supports(pool, median, rules))] }
}

/**
 * Weak pools that show a lasting fall have a vote. An exchange can be halted in a crash, so they may side with one sound source against
 * another. They cannot outvote a sound source alone, and never a deep pool, whose price arbitrage would have corrected.
 */
function followFall(sound: readonly PricedAnswer[], weak: readonly PricedAnswer[], rules: ComparisonRules) {
  const fallen = weak.flatMap((pool) => (pool.fall === undefined ? [] : { ...pool, amount: pool.fall }))
  const found = attempt(() => compareAverages([...sound, ...fallen], rules, SUBJECT))
  if (found instanceof Fault) return undefined
  const hasSoundSupport = found.majority.some(({ weakness }) => !weakness)
  return found.dissenters.some(({ weakness, entry }) => !weakness && (!hasSoundSupport || isPoolEntry(entry))) ? undefined : found
}
