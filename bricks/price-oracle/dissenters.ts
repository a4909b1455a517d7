import { type Exact, Fault, lowerMedian, readDecimal } from '../kit'
import type { ExcludedAnswer, PricedAnswer } from '../kit/exchanges/ask'
import { type Comparison, compareSources, type Minimum, STILL_RANKED } from '../kit/sources/compare'
import { compareVotes } from '../kit/sources/compare-prices'
import { DISAGREE_REMEDY, findMajority, findOutliers, sortByAmount } from '../kit/sources/majority'
import { isPositivePrice, type PriceOracleConfig } from './config'
import { type Leg, type MarketContext, quotesInStablecoin } from './sources'

const OUTLIER_REMEDY = 'Remove this source if it keeps deviating from the others.'
const NOT_POSITIVE_REMEDY = 'If this price can be zero or negative, turn on “Allow zero and negative prices”. Otherwise check the sources.'

/**
 * Returns the prices to leave out: the outliers and, from version 3, those outside the majority. From version 5, the comparison also gives the
 * median, and a warning if the prices are apart.
 * @throws {Fault} `sources_disagree`.
 */
export function findDissenters(
  leg: Leg,
  priced: readonly PricedAnswer[],
  config: PriceOracleConfig,
  minimum: Minimum,
  version: MarketContext['version'],
): {
  dropped: ExcludedAnswer[]
  counted?: readonly PricedAnswer[] | undefined
  ranked?: readonly PricedAnswer[] | undefined
  median?: Exact | undefined
  apart?: string | undefined
} {
  const { maxSpread, allowNegative = false } = config
  const excludeOutlier = excluding(`is more than ${config.outliers} median deviations from the others`, OUTLIER_REMEDY)
  if (maxSpread === undefined) return { dropped: findOutliers(priced, config.outliers).map(excludeOutlier) }
  const { majority, counted, outliers, dissenters, median, ranked, apart } = compare(
    leg,
    priced,
    { ...config, maxSpread, minimum },
    version,
  )
  const nonPositive = allowNegative ? [] : majority.filter(({ amount }) => readDecimal(amount).coefficient <= 0n)
  const deviates = `is not within ${maxSpread}\u00a0% of the majority’s prices`
  const dropped = [
    ...nonPositive.map(excluding('is not a positive price', NOT_POSITIVE_REMEDY)),
    ...outliers.map(excludeOutlier),
    ...dissenters.map((one) => excluding(deviates + (ranked?.includes(one) ? STILL_RANKED : ''), DISAGREE_REMEDY)(one)),
  ]
  return nonPositive.length > 0 ? { dropped, apart } : { dropped, counted, ranked: version >= 6 ? ranked : undefined, median, apart }
}

function compare(
  leg: Leg,
  priced: readonly PricedAnswer[],
  rules: PriceOracleConfig & { maxSpread: string; minimum: Minimum },
  version: MarketContext['version'],
): Comparison<PricedAnswer> {
  const subject = `The sources of ${leg.base}/${leg.quote}`
  const { spreadLimit } = rules
  if (version >= 6) {
    const stablecoinOf = ({ source }: PricedAnswer) => (!rules.convertTether && quotesInStablecoin(leg, source) ? source.quote : undefined)
    const votes = priced.map((answer) => ({ ...answer, stablecoin: stablecoinOf(answer) }))
    return compareVotes(votes, { ...rules, isPrice: isPositivePrice(rules) }, subject)
  }
  if (spreadLimit !== undefined) return compareSources(priced, { ...rules, spreadLimit }, subject)
  return { ...findMajority(priced, findOutliers(priced, rules.outliers), rules, subject), median: undefined }
}

/** Returns the time of a median: the median of the answers’ times, but no later than the one or two answers that give its amount. */
export function timeOfMedian(answers: readonly PricedAnswer[], ranked = answers): number | undefined {
  const medianMs = lowerMedian(answers.map(({ timeMs }) => timeMs))
  const middle = sortByAmount(ranked).slice(Math.floor((ranked.length - 1) / 2), Math.floor(ranked.length / 2) + 1)
  return medianMs === undefined ? undefined : Math.min(medianMs, ...middle.map(({ timeMs }) => timeMs))
}

const excluding =
  (reason: string, remedy: string) =>
  ({ source, amount }: PricedAnswer): ExcludedAnswer => ({
    ok: false,
    source,
    fault: new Fault('source_error', `${amount} ${reason}.`, { remedy, retry: true }),
  })
