import { add, compareDecimals, type Exact, Fault, type MedianConvention, medianOf, readDecimal, subtract } from '..'
import { defaultMinSources } from './limits'
import { describeSpread, findOutliers, isWithinSpread, type Quote, type Spread, sortByAmount } from './majority'

/** With fewer providers, the median is not certain to lie between right values if one of them is wrong. */
export const MIN_PROVIDERS_APART = 3

/** A quote, and who gave it. The quotes of one provider share one vote. */
export interface Vote extends Quote {
  source: { title: string; provider: string }
}

/** The settings of a comparison. `spreadLimit` is in percent, like `maxSpread`. */
export interface ComparisonRules extends Spread {
  spreadLimit: string
  minimum: Minimum
  outliers?: string | undefined
  convention?: MedianConvention
}

export interface Comparison<Each> {
  /** Undefined if there are no quotes. */
  median: Exact | undefined
  /** The quotes that support the median. */
  majority: Each[]
  /** The quotes that count towards the minimum, if they are not just the majority. */
  counted?: readonly Each[]
  outliers: readonly Each[]
  dissenters: Each[]
  /** The quotes of which `median` is the median. They can include dissenters. */
  ranked?: readonly Each[]
  /** The warning for a majority that is only within the spread limit. */
  apart?: string
}

/** Counts the providers behind some quotes. */
export const countProviders = (votes: readonly Pick<Vote, 'source'>[]): number => new Set(votes.map(({ source }) => source.provider)).size

/** How much support a value needs, and how it is counted. */
export interface Minimum {
  needed: number
  countsProviders: boolean
  count(votes: readonly Pick<Vote, 'source'>[]): number
}

/**
 * Applies “Min sources” to a list of sources. If some but not all share a provider, providers are counted, so that one of them
 * can neither reach the minimum alone nor be needed for it.
 */
export function minimumOf(requested: readonly Pick<Vote, 'source'>[], minSources: number): Minimum {
  const providers = countProviders(requested)
  const extra = requested.length - providers
  if (providers === 1 || extra === 0) return { needed: minSources, countsProviders: false, count: ({ length }) => length }
  const needed = Math.min(minSources, Math.max(defaultMinSources(providers), minSources - extra))
  return { needed, countsProviders: true, count: countProviders }
}

/** Ends the sentence about a dissenter that is among the `ranked` quotes. */
export const STILL_RANKED = ', so it only helps to choose the median among them'

/**
 * Returns the median of some quotes, in which each provider has one vote. A majority must be
 * within the max spread or, with three providers that are not evenly split, within the spread limit. `subject` names the sources in messages.
 * @throws {Fault} `sources_disagree`.
 */
export function compareSources<Each extends Vote>(quotes: readonly Each[], rules: ComparisonRules, subject: string): Comparison<Each> {
  const ballot = weigh(quotes)
  const sorted = sortByAmount(quotes)
  const far = findOutliers(quotes, rules.outliers)
  const outliers = ballot.isMajority(without(sorted, far)) ? far : []
  const candidates = without(sorted, outliers)
  const middle = ballot.medianOf(candidates)
  if (!middle) return { median: undefined, majority: [], outliers, dissenters: [] }

  const limit = limitOf(rules)
  const cluster = findCluster(candidates, rules, ballot)
  const near = candidates.filter((quote) => cluster.includes(quote) || isWithinSpread(readDecimal(quote.amount), middle, limit))
  const resultOf = (majority: Each[], voters: Each[]) => ({
    median: ballot.medianOf(voters, rules.convention),
    ranked: voters,
    majority,
    outliers,
    dissenters: without(candidates, majority),
  })
  // A dissenter that is near may be right while one of the cluster is wrong, so it still has a place in the median.
  if (rules.minimum.count(cluster) >= rules.minimum.needed) return resultOf(cluster, near)

  const amounts = sorted.map(({ source, amount }) => `${source.title} ${amount}`).join(', ')
  const mayBeApart = limit !== rules && countProviders(quotes) >= MIN_PROVIDERS_APART && !isEvenSplit(sorted, rules, ballot)
  if (mayBeApart && findCluster(candidates, limit, ballot).length > 0 && near.length > cluster.length)
    return {
      ...resultOf(near, candidates),
      apart: `${subject} are more than ${describeSpread(rules)} apart: ${amounts}. Their median is used.`,
    }
  if (cluster.length > 0) return resultOf(cluster, near)

  const shared = countProviders(quotes) > 1 && countProviders(quotes) < quotes.length ? ' The sources of one provider count as one.' : ''
  const message = `${subject} disagree: ${amounts}. No majority is within ${describeSpread(mayBeApart ? limit : rules)} of each other.`
  throw new Fault('sources_disagree', message + shared, {
    remedy: `Correct the source that is wrong, or add one from another provider. If all are right, ${widerSetting(sorted, rules, mayBeApart)}.`,
    retry: true,
  })
}

/** No percentage spans values that reach zero, and small values of one sign may be on their way there. */
function widerSetting(sorted: readonly Vote[], { maxSpreadAbs }: Spread, mayBeApart: boolean): string {
  const raise = `raise “${mayBeApart ? 'Spread limit' : 'Max spread'}”`
  // Price oracle has no absolute spread.
  if (maxSpreadAbs === undefined) return raise
  const signs = sorted.map(({ amount }) => readDecimal(amount).coefficient)
  if (signs.some((each) => each <= 0n) && signs.some((each) => each >= 0n)) return 'set “Absolute spread”, which is for values near zero'
  const isSmall = sorted.some(({ amount }) => Math.abs(Number(amount)) < 1)
  return isSmall ? `${raise}. For values that can come near zero, set “Absolute spread”` : raise
}

/** Returns the wider of the two spreads. A max spread of 0 asks for equal values, such as a score, so the limit does not widen it. */
export function limitOf(rules: ComparisonRules): Spread {
  const maxSpread = readDecimal(rules.maxSpread)
  const isWider = maxSpread.coefficient > 0n && compareDecimals(readDecimal(rules.spreadLimit), maxSpread) > 0
  return isWider ? { ...rules, maxSpread: rules.spreadLimit } : rules
}

type Ballot = ReturnType<typeof weigh>

/** Gives each provider the same weight, in whole numbers, and divides it among its quotes. */
export function weigh(all: readonly Vote[]) {
  const countOf = ({ source }: Vote) => all.filter((other) => other.source.provider === source.provider).length
  const perProvider = [...new Set(all.map(countOf))].reduce((product, count) => product * count, 1)
  const weights = new Map(all.map((vote) => [vote, perProvider / countOf(vote)]))
  const weightOf = (votes: readonly Vote[]) => votes.reduce((sum, vote) => sum + (weights.get(vote) ?? 0), 0)
  const total = weightOf(all)
  return {
    weightOf,
    isMajority: (votes: readonly Vote[]) => 2 * weightOf(votes) > total,
    isHalf: (votes: readonly Vote[]) => 2 * weightOf(votes) === total,
    medianOf: (votes: readonly Vote[], convention: MedianConvention = 'mean-of-two') =>
      medianOf(
        votes.flatMap((vote) => Array<Exact>(weightOf([vote])).fill(readDecimal(vote.amount))),
        convention,
      ),
  }
}

/** Returns the heaviest majority that is within the spread, or no quotes. Ties go to the narrowest. */
export function findCluster<Each extends Vote>(sorted: readonly Each[], spread: Spread, { isMajority, weightOf }: Ballot): Each[] {
  const amounts = sorted.map(({ amount }) => readDecimal(amount))
  const clusters = amounts.flatMap((low, from) => {
    const to = amounts.findLastIndex((high) => isWithinSpread(low, high, spread))
    const votes = sorted.slice(from, to + 1)
    return isMajority(votes) ? { votes, width: subtract(amounts[to] ?? low, low) } : []
  })
  return clusters.sort((a, b) => weightOf(b.votes) - weightOf(a.votes) || compareDecimals(a.width, b.width))[0]?.votes ?? []
}

/**
 * Whether each half agrees within itself and contradicts the other. The median would then be a value that no source gives. Markets that are
 * merely spread out differ from that: the gap between their halves is no wider than both halves together.
 */
export function isEvenSplit(sorted: readonly Vote[], spread: Spread, { isHalf }: Ballot): boolean {
  const at = sorted.findIndex((_, index) => isHalf(sorted.slice(0, index)))
  const amounts = sorted.map(({ amount }) => readDecimal(amount))
  const [lowest, below, above, highest] = [amounts[0], amounts[at - 1], amounts[at], amounts.at(-1)]
  if (!lowest || !below || !above || !highest || isWithinSpread(below, above, spread)) return false
  const widths = add(subtract(below, lowest), subtract(highest, above))
  return (
    isWithinSpread(lowest, below, spread) && isWithinSpread(above, highest, spread) && compareDecimals(subtract(above, below), widths) > 0
  )
}

const without = <Each>(all: readonly Each[], some: readonly Each[]): Each[] => all.filter((each) => !some.includes(each))

/** Returns a comparison, or the fault for sources that disagree. */
export function attempt<Result>(compare: () => Result): Result | Fault {
  try {
    return compare()
  } catch (error) {
    if (error instanceof Fault) return error
    throw error
  }
}
