import { absolute, add, compareDecimals, type Exact, Fault, medianOf, multiply, readDecimal, subtract } from '../../kit'
import { ONE, productOf, quotientOf } from '../../kit/numbers/significant'
import { attempt, type Comparison, type ComparisonRules, compareSources, limitOf, type Vote, weigh } from '../../kit/sources/compare'
import { isWithinSpread, type Spread } from '../../kit/sources/majority'

/** A vote that may be an average. `latest` is then the price that the average is heading for. */
export interface AveragedVote extends Vote {
  latest?: string | undefined
  /** Set if `amount` was converted from another currency, or inverted. */
  unconverted?: string | undefined
}

/** The prices that a vote supports. */
type Range = readonly [low: Exact, high: Exact]

/** An average that is this close to its latest price has caught up. */
const AT_REST = { maxSpread: '1' }

const isMoving = ({ amount, latest }: AveragedVote): boolean =>
  latest !== undefined && !isWithinSpread(readDecimal(amount), readDecimal(latest), AT_REST)

/**
 * A moving average supports every price from itself to its latest price. That price is up to two minutes old too, so the range goes on past
 * it by twice as much again, up to the spread limit.
 */
function rangeOf(vote: AveragedVote, rules: ComparisonRules): Range {
  const amount = readDecimal(vote.amount)
  if (vote.latest === undefined || !isMoving(vote)) return [amount, amount]
  const latest = readDecimal(vote.latest)
  const most = add(ONE, multiply(readDecimal(limitOf(rules).maxSpread), readDecimal('0.01')))
  const moved = quotientOf(latest, amount)
  const step = medianOf([quotientOf(ONE, most), productOf(moved, moved), most], 'lower') ?? ONE
  const end = productOf(latest, step)
  return compareDecimals(amount, end) < 0 ? [amount, end] : [end, amount]
}

function overlaps(a: Range, b: Range, spread: Spread): boolean {
  const [first, second] = compareDecimals(a[0], b[0]) <= 0 ? [a, b] : [b, a]
  return compareDecimals(first[1], second[0]) >= 0 || isWithinSpread(first[1], second[0], spread)
}

/** Whether a vote supports a price. */
export const supports = (vote: AveragedVote, price: Exact, rules: ComparisonRules): boolean =>
  overlaps(rangeOf(vote, rules), [price, price], rules)

/**
 * Compares sources of which some are averages. In a crash these lag behind the others, which is no disagreement. If the amounts have no
 * close majority, the result is their median, or else the amount nearest to it, that enough sources support. So one wrong source cannot
 * take the result outside the prices that the others have passed through, and a latest price never is the result.
 * @throws {Fault} `sources_disagree`.
 */
export function compareAverages<Each extends AveragedVote>(
  votes: readonly Each[],
  rules: ComparisonRules,
  subject: string,
): Comparison<Each> {
  if (!votes.some(isMoving)) return compareSources(votes, rules, subject)
  const plain = attempt(() => compareSources(votes, { ...rules, outliers: undefined }, subject))
  const isClose = !(plain instanceof Fault) && !plain.apart && rules.minimum.count(plain.majority) >= rules.minimum.needed
  const nearest = isClose ? plain : (findSupported(votes, votes, rules) ?? plain)
  if (nearest instanceof Fault) throw nearest
  if (rules.minimum.count(nearest.majority) < rules.minimum.needed) return nearest
  const direct = nearest.dissenters.filter(({ latest }) => latest === undefined)
  const found = (nearest.majority.every(isDistorted) && findSupported(votes, direct, rules)) || nearest
  const isExplained = (vote: Each) => found.majority.some((other) => overlaps(rangeOf(vote, rules), rangeOf(other, rules), rules))
  return { ...found, dissenters: found.dissenters.filter((vote) => !isExplained(vote)) }
}

/**
 * Whether a vote is an old average times today’s price of its currency. If only that currency has moved, the token never had this price,
 * so a source that quotes the token directly is preferred.
 */
export const isDistorted = (vote: AveragedVote): boolean => vote.unconverted !== undefined && isMoving(vote)

/** Returns the median of `candidates`, or else the nearest of their amounts, that enough of all votes support. */
function findSupported<Each extends AveragedVote>(
  votes: readonly Each[],
  candidates: readonly Each[],
  rules: ComparisonRules,
): Comparison<Each> | undefined {
  const ballot = weigh(votes)
  const middle = ballot.medianOf(candidates)
  if (!middle) return undefined
  const distanceOf = (price: Exact) => absolute(subtract(price, middle))
  const amounts = candidates.map(({ amount }) => readDecimal(amount))
  for (const median of [middle, ...amounts.sort((a, b) => compareDecimals(distanceOf(a), distanceOf(b)) || compareDecimals(a, b))]) {
    const majority = votes.filter((vote) => supports(vote, median, rules))
    if (ballot.isMajority(majority) && rules.minimum.count(majority) >= rules.minimum.needed)
      return { median, majority, outliers: [], dissenters: votes.filter((vote) => !majority.includes(vote)) }
  }
  return undefined
}
