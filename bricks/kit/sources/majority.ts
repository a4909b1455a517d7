import { absolute, compareDecimals, type Exact, Fault, multiply, readDecimal, subtract } from '..'
import { withinDeviations } from './outliers'
import { repairRemedyOf } from './repair-remedy'

const HUNDRED = readDecimal('100')

/** The number that one source gave. */
export interface Quote {
  source: { title: string }
  amount: string
}

/** How far apart sources may be, as decimals. The larger limit applies. */
export interface Spread {
  /** In percent of the value that is nearest to zero. */
  maxSpread: string
  maxSpreadAbs?: string | undefined
}

export const DISAGREE_REMEDY = 'Correct or replace the source that is wrong, or add another.'

/** Returns the quotes that are more than `threshold` median absolute deviations from the median. Without a threshold, there are none. */
export function findOutliers<Each extends Quote>(quotes: readonly Each[], threshold: string | undefined): Each[] {
  if (threshold === undefined) return []
  const amounts = quotes.map(({ amount }) => readDecimal(amount))
  const within = withinDeviations(amounts, readDecimal(threshold))
  return quotes.filter((_, index) => !within[index])
}

/** Whether two values are within the spread of each other. */
export function isWithinSpread(a: Exact, b: Exact, { maxSpread, maxSpreadAbs = '0' }: Spread): boolean {
  const distance = absolute(subtract(a, b))
  const isNear = (end: Exact) => compareDecimals(multiply(distance, HUNDRED), multiply(absolute(end), readDecimal(maxSpread))) <= 0
  return (isNear(a) && isNear(b)) || compareDecimals(distance, readDecimal(maxSpreadAbs)) <= 0
}

/** Writes a spread, such as “5 %” or “5 % or 0.2”. */
export const describeSpread = ({ maxSpread, maxSpreadAbs = '0' }: Spread): string =>
  `${maxSpread}\u00a0%${maxSpreadAbs === '0' ? '' : ` or ${maxSpreadAbs}`}`

/** Sorts quotes from the lowest to the highest. */
export const sortByAmount = <Each extends Quote>(quotes: readonly Each[]): Each[] =>
  quotes.toSorted((a, b) => compareDecimals(readDecimal(a.amount), readDecimal(b.amount)))

/** Returns the fault for fewer sources than the minimum. `shortfall` is its first sentence, after which each excluded source is named once. */
export function tooFewSources(shortfall: string, excluded: readonly { title: string; fault: Fault }[], defaultRemedy: string): Fault {
  const sources = [...new Map(excluded.map(({ title, fault }) => [title, { title, message: fault.message }])).values()]
  return new Fault('too_few_sources', [shortfall, ...sources.map(({ title, message }) => `${title}: ${message}`)].join(' ').trim(), {
    remedy: excluded[0] ? repairRemedyOf(excluded[0].fault) : defaultRemedy,
    retry: excluded.some(({ fault }) => fault.retry),
    sources,
    cause: excluded[0]?.fault,
  })
}
