import { type Exact, Fault, lowerMedian, readDecimal } from '../kit'
import type { ExcludedAnswer, PricedAnswer } from '../kit/exchanges/ask'
import { type Minimum, STILL_RANKED } from '../kit/sources/compare'
import { compareVotes } from '../kit/sources/compare-prices'
import { DISAGREE_REMEDY, sortByAmount } from '../kit/sources/majority'
import { isPositivePrice, type PriceOracleConfig } from './config'
import { type Leg, quotesInStablecoin } from './sources'

const OUTLIER_REMEDY = 'Remove this source if it keeps deviating from the others.'
const NOT_POSITIVE_REMEDY = 'If this price can be zero or negative, turn on “Allow zero and negative prices”. Otherwise check the sources.'

/** The result of comparing a pair’s prices. `counted`, `ranked` and `median` are absent if the majority has prices that are not positive. */
interface Dissent {
  dropped: ExcludedAnswer[]
  median?: Exact | undefined
  counted?: readonly PricedAnswer[] | undefined
  ranked?: readonly PricedAnswer[] | undefined
  apart?: string | undefined
}

/**
 * Compares the prices of a pair, and returns their median and those to leave out: the outliers, and those outside the majority.
 * @throws {Fault} `sources_disagree`.
 */
export function findDissenters(leg: Leg, priced: readonly PricedAnswer[], config: PriceOracleConfig, minimum: Minimum): Dissent {
  const { maxSpread, allowNegative, convertTether } = config
  const stablecoinOf = ({ source }: PricedAnswer) => (!convertTether && quotesInStablecoin(leg, source) ? source.quote : undefined)
  const { majority, counted, outliers, dissenters, median, ranked, apart } = compareVotes(
    priced.map((answer) => ({ ...answer, stablecoin: stablecoinOf(answer) })),
    { ...config, minimum, isPrice: isPositivePrice(config) },
    `The sources of ${leg.base}/${leg.quote}`,
  )
  const nonPositive = allowNegative ? [] : majority.filter(({ amount }) => readDecimal(amount).coefficient <= 0n)
  const deviates = `is not within ${maxSpread}\u00a0% of the majority’s prices`
  const dropped = [
    ...nonPositive.map(excluding('is not a positive price', NOT_POSITIVE_REMEDY)),
    ...outliers.map(excluding(`is more than ${config.outliers} median deviations from the others`, OUTLIER_REMEDY)),
    ...dissenters.map((one) => excluding(deviates + (ranked?.includes(one) ? STILL_RANKED : ''), DISAGREE_REMEDY)(one)),
  ]
  return nonPositive.length > 0 ? { dropped, apart } : { dropped, counted, ranked, median, apart }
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
