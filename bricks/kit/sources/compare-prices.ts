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
import { DISAGREE_REMEDY, describeSpread, isWithinSpread, type Spread, sortByAmount } from './majority'
import { type CastVote, castVotes, hasShown, isCatchingUp, isPool, type PoolVote } from './pool-votes'

/** What a source gave. */
export interface PriceVote extends PoolVote {
  /** Set if its price is in that coin, and is used as dollars without a conversion. */
  stablecoin?: string | undefined
  /** The amount as the source gave it, if it was inverted or converted. */
  unconverted?: string | undefined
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
    dissenters: answersOf(dissenters).filter((answer) => !(median && isLaggingPool(answer, median, rules))),
    ranked: answersOf(ranked),
    ...(apart && { apart }),
  }
}

type Cast = CastVote<PriceVote>

const isLaggingPool = (source: PriceVote, price: Exact, spread: Spread): boolean =>
  isPool(source) && (hasShown(source, price, spread) || isCatchingUp(source, price, spread))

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
  const deciding = areExchangesEnough ? exchanges : votes
  const chosen = attempt(() => chooseMedian(deciding, rules, subject))
  const overruling = areExchangesEnough ? findOverruling(votes, chosen, rules) : undefined
  const median = overruling?.median ?? chosen
  if (median instanceof Fault) throw median
  if (!areExchangesEnough && exchanges.length > 0) assertUndistorted(votes, median, rules, subject)

  const voters = overruling?.voters ?? deciding
  const within = (spread: Spread) => votes.filter(({ amount }) => isNear(readDecimal(amount), median, spread))
  const [close, near] = [within(rules), within(limitOf(rules))]
  const closeVoters = voters.filter((vote) => close.includes(vote))
  // While the price is that of pools which lag, the source that they are heading for may well be the right one.
  const isAheadOfPools = (vote: Each) => closeVoters.some(({ answer }) => isCatchingUp(answer, readDecimal(vote.amount), rules))
  const isApart = !weigh(voters).isMajority(closeVoters) || near.some((vote) => !close.includes(vote) && isAheadOfPools(vote))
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
    remedy:
      'Correct the source that is wrong, or add an exchange or API from another provider. With three of them, the median is written even if they are far apart.',
    retry: true,
  })
}

/** Whether a pool is catching up with an exchange. The two halves of a split then only differ by the pool’s lag. */
const isGapClosing = (votes: readonly Cast[], spread: Spread): boolean =>
  votes.some(
    (exchange) => !isPool(exchange.answer) && votes.some(({ answer }) => isCatchingUp(answer, readDecimal(exchange.amount), spread)),
  )

/**
 * An old average times today’s price of ETH is a price that the token never had if ETH has moved, so it must not confirm a wrong exchange.
 * The median must therefore also hold if such pools vote for their latest prices. Those cannot simply be used, because they are cheaper to
 * manipulate. A currency that is worth about one unit of the pair’s own, as a stablecoin on its peg is, distorts nothing.
 * @throws {Fault} `sources_disagree`.
 */
function assertUndistorted(votes: readonly Cast[], median: Exact, rules: ComparisonRules, subject: string): void {
  const atLatest = votes.map((vote) => {
    const { amount, unconverted = amount, latest = amount } = vote.answer
    return isWithinSpread(readDecimal(amount), readDecimal(unconverted), rules) ? vote : { ...vote, amount: latest }
  })
  if (isWithinSpread(chooseMedian(atLatest, rules, subject), median, rules)) return
  const message = `${subject} disagree: ${listAmounts(atLatest)}. Only the old averages of pools in another currency confirm an exchange.`
  throw new Fault('sources_disagree', message, { remedy: DISAGREE_REMEDY, retry: true })
}

/**
 * Returns the majority of all sources that agrees on another price than the exchanges’ median, as when most exchanges have halted. Markets in
 * a stablecoin count one by one here, but only the majority’s markets in dollars give its price.
 */
function findOverruling<Each extends Cast>(votes: readonly Each[], median: Exact | Fault, rules: ComparisonRules) {
  const ungrouped = votes.map((vote) => ({ source: vote.answer.source, amount: vote.amount, vote }))
  const ballot = weigh(ungrouped)
  const against = ungrouped.filter(({ vote }) => median instanceof Fault || !isLaggingPool(vote.answer, median, rules))
  const majority = findCluster(sortByAmount(against), rules, ballot)
  const isAllInStablecoins = votes.every(({ answer }) => answer.stablecoin)
  const pricing = majority.filter(({ vote }) => isAllInStablecoins || !vote.answer.stablecoin)
  const price = ballot.medianOf(pricing, rules.convention)
  if (!price) return undefined
  const differs = median instanceof Fault || !isWithinSpread(price, median, rules)
  return differs ? { median: price, voters: majority.map(({ vote }) => vote) } : undefined
}
