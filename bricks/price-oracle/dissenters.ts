import { Fault, lowerMedian, readDecimal } from '../kit'
import { DISAGREE_REMEDY, findMajority, findOutliers, sortByAmount } from '../kit/sources/majority'
import type { ExcludedAnswer, PricedAnswer } from './ask'
import type { PriceOracleConfig } from './config'
import type { Leg } from './sources'

const OUTLIER_REMEDY = 'Remove this source if it keeps deviating from the others.'
const NOT_POSITIVE_REMEDY = 'If this price can be zero or negative, turn on “Allow zero and negative prices”. Otherwise check the sources.'

/** Returns the prices to leave out: the outliers and, from version 3, those outside the majority. @throws {Fault} `sources_disagree`. */
export function findDissenters({ base, quote }: Leg, priced: readonly PricedAnswer[], config: PriceOracleConfig): ExcludedAnswer[] {
  const { maxSpread, allowNegative = false } = config
  const excludeOutlier = excluding(`is more than ${config.outliers} median deviations from the others`, OUTLIER_REMEDY)
  const far = findOutliers(priced, config.outliers)
  if (maxSpread === undefined) return far.map(excludeOutlier)
  const { majority, outliers, dissenters } = findMajority(priced, far, { maxSpread }, `The sources of ${base}/${quote}`)
  const nonPositive = allowNegative ? [] : majority.filter(({ amount }) => readDecimal(amount).coefficient <= 0n)
  return [
    ...nonPositive.map(excluding('is not a positive price', NOT_POSITIVE_REMEDY)),
    ...outliers.map(excludeOutlier),
    ...dissenters.map(excluding(`is not within ${maxSpread}\u00a0% of the majority’s prices`, DISAGREE_REMEDY)),
  ]
}

/** Returns the time of a median: the median of the answers’ times, but no later than the one or two answers that give its amount. */
export function timeOfMedian(answers: readonly PricedAnswer[]): number | undefined {
  const medianMs = lowerMedian(answers.map(({ timeMs }) => timeMs))
  const middle = sortByAmount(answers).slice(Math.floor((answers.length - 1) / 2), Math.floor(answers.length / 2) + 1)
  return medianMs === undefined ? undefined : Math.min(medianMs, ...middle.map(({ timeMs }) => timeMs))
}

const excluding =
  (reason: string, remedy: string) =>
  ({ source, amount }: PricedAnswer): ExcludedAnswer => ({
    ok: false,
    source,
    fault: new Fault('source_error', `${amount} ${reason}.`, { remedy, retry: true }),
  })
