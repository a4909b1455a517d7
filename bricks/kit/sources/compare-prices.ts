// The price rule of Sources and Price oracle. “How a price is chosen” in the help of Sources states it step by step.

import { type Exact, Fault, readDecimal } from '..'
import {
  attempt,
  type Comparison,
  type ComparisonRules,
  compareSources,
  countProviders,
  findCluster,
  isEvenSplit,
  limitOf,
  MIN_PROVIDERS_APART,
  weigh,
} from './compare'
import { DEFAULT_SPREAD_LIMIT, PRICE_SPREAD_LIMIT } from './limits'
import { describeSpread, isWithinSpread, type Spread, sortByAmount } from './majority'
import { type CastVote, castVotes, hasShown, isHeadingFor, isPool, type PoolVote } from './pool-votes'

/** What a source gave. `stablecoin` is set if its price is in that coin, and is used as dollars without a conversion. */
export interface PriceVote extends PoolVote {
  stablecoin?: string | undefined
}

/** The settings of a comparison. An unset spread limit depends on `isPrice`. */
export interface PriceRules extends Omit<ComparisonRules, 'spreadLimit'> {
  isPrice: boolean
  spreadLimit?: string | undefined
  /** Set if the owner has typed a minimum. */
  minSources?: number | undefined
}

/**
 * Compares positive prices by the price rule, and other numbers by the rule of `compareSources`. `subject` names the sources in messages.
 * @throws {Fault} `sources_disagree`.
 */
export function compareVotes<Each extends PriceVote>(answers: readonly Each[], rules: PriceRules, subject: string): Comparison<Each> {
  const votes = castVotes(answers)
  const isPositive = (weigh(votes).medianOf(votes)?.coefficient ?? 0n) > 0n
  const found =
    rules.isPrice && isPositive
      ? comparePrices(groupStablecoins(votes), { ...rules, spreadLimit: rules.spreadLimit ?? PRICE_SPREAD_LIMIT }, subject)
      : compareSources(votes, { ...rules, spreadLimit: rules.spreadLimit ?? DEFAULT_SPREAD_LIMIT }, subject)
  const answersOf = (some: readonly CastVote<Each>[] = []) => some.map(({ answer }) => answer)
  const { median, majority, counted = majority, outliers, dissenters, ranked, apart } = found
  return {
    median,
    majority: answersOf(majority),
    counted: answersOf(counted),
    outliers: answersOf(outliers),
    // A pool that lags has not failed.
    dissenters: answersOf(dissenters).filter((answer) => !(median && isCatchingUp(answer, median, rules))),
    ranked: answersOf(ranked),
    ...(apart && { apart }),
  }
}

type Cast = CastVote<PriceVote>

const isCatchingUp = (source: PriceVote, price: Exact, spread: Spread): boolean =>
  isPool(source) && (hasShown(source, price, spread) || isHeadingFor(source, price, spread))

/** While a dollar market answers, the markets in one stablecoin count as one provider, because they all move if that coin does. */
function groupStablecoins<Each extends Cast>(votes: readonly Each[]): readonly Each[] {
  if (votes.every(({ answer }) => answer.stablecoin)) return votes
  return votes.map((vote) => {
    const { stablecoin } = vote.answer
    return stablecoin ? { ...vote, source: { ...vote.source, provider: stablecoin } } : vote
  })
}

function comparePrices<Each extends Cast>(
  votes: readonly Each[],
  rules: ComparisonRules & Pick<PriceRules, 'minSources'>,
  subject: string,
): Comparison<Each> {
  const exchanges = votes.filter(({ answer }) => !isPool(answer))
  const areExchangesEnough = countProviders(exchanges) >= MIN_PROVIDERS_APART
  const usual = areExchangesEnough ? exchanges : votes
  const usualMedian = attempt(() => chooseMedian(usual, rules, subject))
  const overruling = areExchangesEnough ? findOverruling(votes, usualMedian, rules) : undefined
  const median = overruling?.median ?? usualMedian
  if (median instanceof Fault) throw median

  const voters = overruling?.voters ?? usual
  const within = (spread: Spread) => votes.filter(({ amount }) => isNear(readDecimal(amount), median, spread))
  const [close, near] = [within(rules), within(limitOf(rules))]
  const closeVoters = voters.filter((vote) => close.includes(vote))
  // While the price is that of pools which lag, the source that they are heading for may well be the right one.
  const isLagging = (vote: Each) => closeVoters.some(({ answer }) => isHeadingFor(answer, readDecimal(vote.amount), rules))
  const isApart = !weigh(voters).isMajority(closeVoters) || near.some((vote) => !close.includes(vote) && isLagging(vote))
  const majority = isApart ? near : close
  return {
    median,
    majority,
    counted: rules.minSources === undefined ? votes : near,
    outliers: [],
    dissenters: votes.filter((vote) => !majority.includes(vote)),
    ranked: voters,
    ...(isApart && { apart: `${subject} are more than ${describeSpread(rules)} apart: ${listAmounts(votes)}. Their median is used.` }),
  }
}

/** A spread of 200 % would reach from a price to its negative, so only positive amounts are near a price. */
const isNear = (amount: Exact, price: Exact, spread: Spread): boolean => amount.coefficient > 0n && isWithinSpread(amount, price, spread)

const listAmounts = (votes: readonly Cast[]): string =>
  sortByAmount(votes)
    .map(({ answer, amount }) => `${answer.source.title} ${amount}`)
    .join(', ')

/**
 * Returns the median of some votes. With three providers it lies between right votes however far apart they are, so the limit only catches
 * sources that cannot be quoting the same thing. With fewer, one wrong vote would move it, so they must be within the max spread.
 * @throws {Fault} `sources_disagree`.
 */
function chooseMedian(votes: readonly Cast[], rules: ComparisonRules, subject: string): Exact {
  const ballot = weigh(votes)
  const sorted = sortByAmount(votes)
  const median = ballot.medianOf(votes, rules.convention)
  const mayBeApart = countProviders(votes) >= MIN_PROVIDERS_APART
  const spread = mayBeApart ? limitOf(rules) : rules
  const positive = sorted.filter(({ amount }) => readDecimal(amount).coefficient > 0n)
  const hasMajority = findCluster(positive, spread, ballot).length > 0
  const isSplit = mayBeApart && isEvenSplit(sorted, rules, ballot) && !isGapClosing(votes, rules)
  if (median && hasMajority && !isSplit) return median

  const finding = isSplit ? 'They are evenly split.' : `No majority is within ${describeSpread(spread)} of each other.`
  const shared = countProviders(votes) < votes.length ? ' The sources of one provider or one stablecoin count as one.' : ''
  throw new Fault('sources_disagree', `${subject} disagree: ${listAmounts(votes)}. ${finding}${shared}`, {
    remedy: 'Correct the source that is wrong, or add an exchange or API from another provider. Three of them may be far apart.',
    retry: true,
  })
}

/** Whether a pool is heading for an exchange. The two halves of a split then only differ by the pool’s lag. */
const isGapClosing = (votes: readonly Cast[], spread: Spread): boolean =>
  votes.some(
    (exchange) => !isPool(exchange.answer) && votes.some(({ answer }) => isHeadingFor(answer, readDecimal(exchange.amount), spread)),
  )

/** Returns the majority of all sources that agrees on another price than the exchanges’ median, as when most exchanges have halted. */
function findOverruling<Each extends Cast>(votes: readonly Each[], median: Exact | Fault, rules: ComparisonRules) {
  const ballot = weigh(votes)
  const against = votes.filter(({ answer }) => median instanceof Fault || !isCatchingUp(answer, median, rules))
  const voters = findCluster(sortByAmount(against), rules, ballot)
  const theirs = ballot.medianOf(voters, rules.convention)
  const differs = theirs && (median instanceof Fault || !isWithinSpread(theirs, median, rules))
  return differs ? { median: theirs, voters } : undefined
}
