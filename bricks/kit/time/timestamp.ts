import { decimalLiteral, type Json } from '../json/json'
import { readDecimal, rescale } from '../numbers/decimal'
import { readCalendarText } from './calendar-text'
import { DATE_ORDERS, type DateOrder } from './date-text'
import { DAY_MS } from './day'
import { readPeriodDigits, readPeriodText } from './period-text'
import { readStandardText } from './standard-text'

export type { DateOrder }

/** How a source writes its timestamps. `auto` detects the format, `date` is any calendar text, `period` is a week, month, quarter or year, and the others are Unix time units. */
export const TIMESTAMP_FORMATS = ['auto', 's', 'ms', 'us', 'ns', 'date', 'period'] as const

/** One of {@link TIMESTAMP_FORMATS}. */
export type TimestampFormat = (typeof TIMESTAMP_FORMATS)[number]

/** A timestamp read from a source. */
export interface Timestamp {
  /** Unix ms. For a plain date, this is the start of the day in UTC. */
  timeMs: number
  /** `instant`: an exact time. `local`: a time without a zone, which is read as UTC. `day`: a plain date. */
  kind: 'instant' | 'local' | 'day'
  /** For a period such as 2026-10 or 2026-Q3, whose kind is `day`: the Unix ms at which it ends. `timeMs` is its start. */
  endMs?: number
}

const HOUR_MS = 3_600_000

/** The clock skew allowed between a source and a worker. It includes the time since the run began, which is when `nowMs` is taken. */
const MAX_SKEW_MS = 300_000

/** The largest offset of any time zone from UTC. */
export const MAX_ZONE_OFFSET_MS = 14 * HOUR_MS

/**
 * Reads a Unix time in any unit (a number or text), a date in any notation with or without a time of day, or a period such as a month.
 * Returns undefined for anything else, for a date that does not exist in the given order, and, without an order, for a date such as
 * 03/04/2026, whose readings differ.
 *
 * @example
 * readTimestamp('1795357920.25') // => { timeMs: 1_795_357_920_250, kind: 'instant' }
 * readTimestamp('20.11.2026') // => { timeMs: 1_795_132_800_000, kind: 'day' }
 * readTimestamp('03/04/2026', 'auto', 'dmy') // => { timeMs: 1_775_174_400_000, kind: 'day' }
 */
export function readTimestamp(value: Json, format: TimestampFormat = 'auto', order?: DateOrder): Timestamp | undefined {
  const text = decimalLiteral(value)?.trim()
  if (text === undefined || text.length > 64) return undefined
  if (format === 'period') return readPeriodText(text) ?? readPeriodDigits(text)
  if (format !== 'auto' && format !== 'date') return readUnixTime(text, [format])
  const unordered = (format === 'auto' ? readUnixTime(text, UNIX_UNITS) : undefined) ?? readStandardText(text) ?? readPeriodText(text)
  if (unordered) return unordered
  const calendar = isClockRange(text) ? undefined : readCalendarText(text)
  if (!calendar) return undefined
  const { date, clockMs, hasClock, offsetMs } = calendar
  const times = (order ? [order] : DATE_ORDERS).map((each) => date[each] + clockMs - (offsetMs ?? 0))
  const [timeMs, other] = new Set(times.filter((ms) => !Number.isNaN(ms)))
  if (timeMs === undefined || other !== undefined) return undefined
  return { timeMs, kind: !hasClock ? 'day' : offsetMs === undefined ? 'local' : 'instant' }
}

/** Power markets date a row “20.11.2026 09:00-10:00”, whose end would pass for an offset from UTC. */
function isClockRange(text: string): boolean {
  const [, from, to] = / (\d\d?):\d\d ?- ?(\d\d?):\d\d$/.exec(text) ?? []
  return [0, 1, -23].includes(Number(to) - Number(from))
}

/** Reads only a Unix time or a standard notation, such as ISO 8601. It suits a field that nobody has confirmed to be the timestamp. */
export function readStandardTimestamp(value: Json): Timestamp | undefined {
  const text = decimalLiteral(value)?.trim()
  return text === undefined || text.length > 64 ? undefined : (readUnixTime(text, UNIX_UNITS) ?? readStandardText(text))
}

/**
 * Returns the orders under which all texts are dates. A text that does not depend on the order, such as 2026-11-20, allows all three.
 *
 * @example
 * possibleOrders(['11/20/2026', '11/05/2026']) // => ['mdy']
 */
export const possibleOrders = (texts: readonly string[]): DateOrder[] =>
  DATE_ORDERS.filter((order) => texts.every((text) => readTimestamp(text, 'auto', order) !== undefined))

/** Whether a text is a date that cannot be read without an order, because its readings differ. */
export const isAmbiguousDate = (text: string): boolean => readTimestamp(text) === undefined && possibleOrders([text]).length > 0

/** Returns the age of a timestamp in ms, which is never negative. A plain date or a period starts to age when it ends in UTC. */
export const ageOf = ({ timeMs, kind, endMs }: Timestamp, nowMs: number): number =>
  Math.max(0, nowMs - (endMs ?? timeMs + (kind === 'day' ? DAY_MS : 0)))

/** Whether a timestamp is further ahead than clock skew explains. A plain date is not in the future once it has begun in any time zone. */
export const isInFuture = ({ timeMs, kind }: Timestamp, nowMs: number): boolean =>
  timeMs - nowMs > (kind === 'day' ? MAX_ZONE_OFFSET_MS : MAX_SKEW_MS)

/** Formats a timestamp for messages: `2026-11-20`, `2026-10-01 to 2026-10-31` or `2026-11-22 14:32:00 UTC`. */
export function formatTimestamp({ timeMs, kind, endMs }: Timestamp): string {
  const [day = '', time = ''] = new Date(timeMs).toISOString().split('T')
  if (endMs !== undefined) return `${day} to ${formatTimestamp({ timeMs: endMs - DAY_MS, kind })}`
  return kind === 'day' ? day : `${day} ${time.slice(0, 8)} UTC`
}

/** Formats a measured duration for messages, rounded to a readable unit: `75 s`, `3.5 h`, `21 d`. */
export function formatAge(ms: number): string {
  const [unit, unitMs] =
    ms >= 2 * DAY_MS ? ['d', DAY_MS] : ms >= 2 * HOUR_MS ? ['h', HOUR_MS] : ms >= 120_000 ? ['min', 60_000] : ['s', 1000]
  return `${Math.round((ms / unitMs) * 10) / 10}\u00a0${unit}`
}

const UNIX_UNITS = ['s', 'ms', 'us', 'ns'] as const
const DIGITS_BELOW_SECONDS = { s: 0, ms: 3, us: 6, ns: 9 } as const

/** The years 2000 to 2099. The range spans less than a factor of 1000, so a number is inside it in at most one unit. */
const PLAUSIBLE_MS = { from: 946_684_800_000n, to: 4_102_444_800_000n }

function readUnixTime(text: string, units: readonly (typeof UNIX_UNITS)[number][]): Timestamp | undefined {
  if (!/^\d+(?:\.\d+)?(?:e\+?\d\d?)?$/i.test(text)) return undefined
  const { coefficient, scale } = readDecimal(text)
  const timeMs = units
    .map((unit) => rescale({ coefficient: coefficient * 1000n, scale: scale + DIGITS_BELOW_SECONDS[unit] }, 0, 'floor').coefficient)
    .find((ms) => ms >= PLAUSIBLE_MS.from && ms < PLAUSIBLE_MS.to)
  return timeMs === undefined ? undefined : { timeMs: Number(timeMs), kind: 'instant' }
}
