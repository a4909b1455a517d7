import { absolute, compareDecimals, divide, type Exact, multiply, readDecimal, writeDecimal } from '../../../bricks/kit'
import { stepsOf } from '../../../bricks/kit/confirmed/path'
import type { Confirmed } from '../../../bricks/kit/confirmed/schema'
import { ageOf, readTimestamp } from '../../../bricks/kit/time/timestamp'
import { nameOf } from './fields'

/** The guards that follow a source. Each is absent if the source cannot have it, or the user has turned it off. */
export interface Guards {
  maxAgeMs?: number | undefined
  range?: { min: string; max: string } | undefined
  /** In Pyth’s market schedule notation. Only the Sources brick applies it. */
  openingHours?: string | undefined
}

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
/** Five days let a daily figure pass a long weekend. */
const MAX_AGES_MS = [HOUR_MS, 3 * HOUR_MS, 12 * HOUR_MS, ...[2, 5, 14, 50, 100, 200, 550, 1100, 3650].map((days) => days * DAY_MS)]
const RANGE_FACTOR = readDecimal('5')
const SIGNED_NAME = /(?<!at)temp|(?<!ex)change|delta|diff|return|growth|funding|spread|pnl|anomal|inflation/
const COUNT_NAME = /(?<![gt]|uk)rain|precip|snow|(?<!ac|dis)count(?!r)|volume|wind(?!ow)/
const SCORE_NAME = /score|goals|points|\b(?:home|away)\b/

/** Proposes a max age from the age of the confirmed value and from how often the source can update. */
export function proposeMaxAge(
  time: string,
  { time: confirmed }: Confirmed,
  nowMs: number,
): { maxAgeMs: number; ageMs: number } | undefined {
  const timestamp = readTimestamp(time, confirmed?.format === 'period' ? 'period' : 'auto')
  if (!timestamp) return undefined
  const ageMs = ageOf(timestamp, nowMs)
  const pauseMs = timestamp.endMs !== undefined ? 1.6 * (timestamp.endMs - timestamp.timeMs) : timestamp.kind === 'day' ? 5 * DAY_MS : 0
  const neededMs = timestamp.kind === 'day' ? Math.max(pauseMs, ageMs + pauseMs / 2) : 4 * ageMs
  return { maxAgeMs: MAX_AGES_MS.find((ms) => ms >= neededMs) ?? 3650 * DAY_MS, ageMs }
}

/** Proposes a range from a fifth of the value to five times it. The range includes 0 or negative numbers where those are ordinary. */
export function proposeRange(value: string, confirmed: Confirmed): { min: string; max: string } {
  const name = valueName(confirmed)
  const size = absolute(readDecimal(value))
  const high = multiply(size, RANGE_FACTOR)
  const atLeast = (floor: string) => (compareDecimals(high, readDecimal(floor)) < 0 ? floor : roundToTwoDigits(high, 1n))
  if (value.startsWith('-') || SIGNED_NAME.test(name)) return { min: `-${atLeast('50')}`, max: atLeast('50') }
  // A small whole number that waits for a condition is a result such as a score, whatever its name.
  const isScore = SCORE_NAME.test(name) || (confirmed.when !== undefined && /^\d{1,3}$/.test(value))
  if (value === '0' || isScore || COUNT_NAME.test(name)) return { min: '0', max: atLeast(/^\d+$/.test(value) ? '30' : '300') }
  return { min: roundToTwoDigits(divide(size, RANGE_FACTOR), 0n), max: roundToTwoDigits(high, 1n) }
}

/** Proposes a range for a value that is still awaited. Only a score has known limits, and these also fit basketball and cricket. */
export const proposeAwaitedRange = (confirmed: Confirmed): Guards['range'] =>
  SCORE_NAME.test(valueName(confirmed)) ? { min: '0', max: '999' } : undefined

const valueName = ({ value }: Confirmed): string =>
  stepsOf(value.path)
    .slice(-2)
    .map((step) => nameOf([step]))
    .join(' ')

/** Rounds a positive number to two significant digits: down, or up if `carry` is 1. */
export function roundToTwoDigits({ coefficient, scale }: Exact, carry: 0n | 1n): string {
  const unit = 10n ** BigInt(Math.max(0, String(coefficient).length - 2))
  return writeDecimal({ coefficient: ((coefficient + carry * (unit - 1n)) / unit) * unit, scale })
}
