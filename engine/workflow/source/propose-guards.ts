import { absolute, compareDecimals, type Exact, multiply, readDecimal, writeDecimal } from '../../../bricks/kit'
import { stepsOf } from '../../../bricks/kit/confirmed/path'
import type { Confirmed } from '../../../bricks/kit/confirmed/schema'
import { judgeFillValues } from '../../../bricks/kit/numbers/fill-values'
import { DAY_MS } from '../../../bricks/kit/time/day'
import { nameOf } from './fields'
import type { Point } from './history/replay-history'

/** The guards that follow a source. Each is absent if the source cannot have it, or the user has turned it off. */
export interface Guards {
  maxAgeMs?: number | undefined
  range?: { min: string; max: string } | undefined
  /** A range that nobody has edited. Independent sources outrank it, and a single provider’s goes into a Jump limit. */
  proposedRange?: Guards['range']
  /** Refuses 0 and less. Only the Sources brick applies it. */
  positive?: boolean | undefined
  /** In Pyth’s market schedule notation. Only the Sources brick applies it. */
  openingHours?: string | undefined
}

/** Returns a source’s range, whoever chose it. */
export const rangeOf = ({ range, proposedRange }: Guards): Guards['range'] => range ?? proposedRange

/** Marks the range of a proposal as untouched. */
export const asProposed = ({ range, ...others }: Guards): Guards => ({ ...others, ...(range && { proposedRange: range }) })

/** Returns guards for a place that knows only one kind of range. */
export const withPlainRange = ({ proposedRange, positive: _, ...others }: Guards): Guards =>
  proposedRange ? { ...others, range: others.range ?? proposedRange } : others

/** These names and units cover what one season cannot show: frost, a dry day, or a negative price for power. */
const SIGNED_NAME = /(?<!at)temp|(?<!ex)change|delta|diff|return|growth|funding|spread|pnl|anomal|inflation|dew|\bt ?(?:min|max|avg|2 ?m)\b/
const SIGNED_UNIT = /°[CF]|deg ?[CF]|celsius|(?:\/|per)[ _]?[kM]Wh/i
const COIN_LABEL = /usd[tc]\b|\b(?:btc|xbt|eth)(?:usd|eur)?\b|coins?\b|crypto|\btokens?\b/i
const COUNT_NAME = /(?<![gt]|uk)rain|precip|snow|(?<!ac|dis)count(?!r)|volume|wind(?!ow)|solar/
const SCORE_NAME = /score|goals|points|\b(?:home|away)\b/

const times = (number: Exact, factor: string) => multiply(number, readDecimal(factor))
const larger = (a: Exact, b: Exact) => (compareDecimals(a, b) < 0 ? b : a)
const smaller = (a: Exact, b: Exact) => (compareDecimals(a, b) < 0 ? a : b)

/**
 * Proposes a range from a fifth of the lowest value to five times the highest. It includes 0 and negative numbers where the history or the
 * name makes those likely. `isErratic` says that the series has left such a range before.
 */
export function proposeRange(
  value: string,
  confirmed: Confirmed,
  { points = [], isErratic = false }: { points?: readonly Point[]; isErratic?: boolean } = {},
): { min: string; max: string } {
  const name = valueName(confirmed)
  const series = withoutFills(points)
  const current = readDecimal(value)
  const numbers = [current, ...series.map(({ amount }) => readDecimal(amount))]
  const [low, size] = [numbers.reduce(smaller), numbers.map(absolute).reduce(larger)]
  const upTo = (floor: string) => roundToTwoDigits(larger(times(size, isErratic ? '10' : '5'), readDecimal(floor)), 1n)
  const labels = [confirmed.value.path, ...Object.values({ ...confirmed.checks, ...confirmed.rows?.where })].join(' ')
  const hasHistory = series.length > 1 && size.coefficient !== 0n
  if (SIGNED_NAME.test(name) || (low.coefficient < 0n && !hasHistory)) return { min: `-${upTo('50')}`, max: upTo('50') }
  if (low.coefficient < 0n || SIGNED_UNIT.test(labels)) {
    const max = upTo(/MWh/i.test(labels) ? '1000' : /kWh/i.test(labels) ? '1' : SIGNED_UNIT.test(labels) ? '50' : '0')
    return { min: `-${max}`, max }
  }
  // A small whole number that waits for a condition is a result such as a score, whatever its name.
  const isScore = SCORE_NAME.test(name) || (confirmed.when !== undefined && /^\d{1,3}$|^0\./.test(value))
  if (size.coefficient === 0n || isScore || COUNT_NAME.test(name))
    return { min: '0', max: upTo(/^\d+$/.test(value) && !hasHistory ? '30' : '300') }
  // A series that rests at 0, as solar power does, has its floor there. A price that swings within a day is one for power, and has none.
  const isPrice = /price|preis|prix|precio|lb?mp/.test(name)
  if (!isPrice && series.filter(({ amount }) => amount === '0').length > 1) return { min: '0', max: upTo('0') }
  // A coin can swing as much, so only a label tells the two apart.
  const isCoin = (isPrice || /close/.test(name)) && COIN_LABEL.test(labels.replaceAll('_', ' '))
  if (low.coefficient === 0n || (!isCoin && swings(series, isPrice ? 1.5 : 3)))
    return { min: `-${roundToTwoDigits(size, 1n)}`, max: upTo('0') }
  // After a long trend, the margin at the far end shrinks, so that today’s value in cents is still refused.
  const min = larger(times(low, '0.2'), smaller(low, times(current, '0.02')))
  const max = smaller(readDecimal(upTo('0')), larger(size, times(current, '50')))
  return { min: roundToTwoDigits(min, 0n), max: roundToTwoDigits(max, 1n) }
}

/** Whether a positive series moves so fast that it may reach zero: by `dailyFactor` within the last day, or often by half in one step. */
function swings(points: readonly Point[], dailyFactor: number): boolean {
  const spread = (among: readonly Point[]) => {
    const numbers = among.map(({ amount }) => Number(amount))
    return Math.max(...numbers) / Math.min(...numbers)
  }
  const lastMs = points.at(-1)?.timestamp.timeMs ?? 0
  const jumps = points.filter((_, at) => spread(points.slice(at, at + 2)) >= 1.5)
  return (
    jumps.length > Math.max(1, points.length / 50) ||
    spread(points.filter(({ timestamp }) => lastMs - timestamp.timeMs < DAY_MS)) >= dailyFactor
  )
}

/** Leaves out the runs of nines that stand out, and the zeros with which a steady series marks a gap. */
function withoutFills(points: readonly Point[]): readonly Point[] {
  const { fills } = judgeFillValues(
    points.map(({ amount }) => amount),
    'leave-out',
  )
  const measured = points.filter(({ amount }) => !fills.has(amount))
  const others = measured.filter(({ amount }) => amount !== '0')
  return others.length > measured.length * 0.6 && !swings(others, 1.5) ? others : measured
}

/** Proposes a range for a value that is still awaited. Only a score has known limits, and these also fit basketball and cricket. */
export const proposeAwaitedRange = (confirmed: Confirmed): Guards['range'] =>
  SCORE_NAME.test(valueName(confirmed)) ? { min: '0', max: '999' } : undefined

/** A field that is only called “value” takes its name from further out, as in `temperature.data[*].value`. */
function valueName({ value }: Confirmed): string {
  const names = stepsOf(value.path).map((step) => nameOf([step]))
  return [names.findLast((name) => !/^(?:values?|data|)$/.test(name)), ...names.slice(-2)].join(' ')
}

/** Rounds a positive number to two significant digits: down, or up if `carry` is 1. */
export function roundToTwoDigits({ coefficient, scale }: Exact, carry: 0n | 1n): string {
  const unit = 10n ** BigInt(Math.max(0, String(coefficient).length - 2))
  return writeDecimal({ coefficient: ((coefficient + carry * (unit - 1n)) / unit) * unit, scale })
}
