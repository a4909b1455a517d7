import { compilePath, decimalLiteral, Fault, formatDuration, type Json } from '../kit'
import { dateOrderAdvice } from '../kit/time/date-order'
import { DATE_ORDERS, type DateOrder } from '../kit/time/date-text'
import {
  ageOf,
  formatAge,
  formatTimestamp,
  isInFuture,
  MAX_ZONE_OFFSET_MS,
  possibleOrders,
  readStandardTimestamp,
  readTimestamp,
  type Timestamp,
} from '../kit/time/timestamp'
import type { CustomSource } from './config'
import { type DetectedTimestamp, detectTimestamp } from './detect-timestamp'

/** A daily reference rate pauses longest over Easter, from Thursday to Tuesday afternoon. */
const DEFAULT_MAX_AGE_MS = 6 * 86_400_000

/** Returns the literal of a custom source’s price. @throws {Fault} `source_error`. */
export function readCustomPrice(body: Json, path: string): string {
  const found = selectOne(body, path, 'Correct the path of this source.')
  const literal = decimalLiteral(found)
  if (literal === undefined) throw new Fault('source_error', `“${path}” holds no number.`, { remedy: 'Correct the path of this source.' })
  return literal
}

/**
 * Checks the age of a custom source’s price, and returns its time in Unix ms. Returns undefined if the reply has no timestamp and the
 * source’s settings do not require one.
 * @throws {Fault} `stale_price`, `source_error`.
 */
export function readCustomTime(body: Json, source: CustomSource, nowMs: number, warn: (doubt: string) => void): number | undefined {
  const { path, timePath, dateOrder, ignoreTime } = source
  if (ignoreTime) return undefined
  if (timePath) return checkAge({ field: timePath, timestamp: timestampAt(body, timePath, dateOrder, warn) }, source, nowMs)
  const found = detectTimestamp(body, path, nowMs, dateOrder ? (value) => readTimestamp(value, 'auto', dateOrder) : readStandardTimestamp)
  if (found) return checkAge(found, source, nowMs)
  if (source.maxAgeMs !== undefined) throw badTimestamp('A max age is set, but the reply has no timestamp near the price.')
  // A date in another notation is ambiguous, so it neither dates the price nor stops the feed.
  const other = detectTimestamp(body, path, nowMs, (value) => latestPastReading(value, nowMs))
  if (other && ageOf(other.timestamp, nowMs) > DEFAULT_MAX_AGE_MS)
    warn(`“${other.field}” is at least ${formatAge(ageOf(other.timestamp, nowMs))} old. Set “Date order” to check the price’s age.`)
  return undefined
}

/** Periods are left out, because the default max age would reject every monthly figure. */
function latestPastReading(value: Json, nowMs: number): Timestamp | undefined {
  const readings = DATE_ORDERS.flatMap((order) => readTimestamp(value, 'date', order) ?? [])
  const past = readings.filter((timestamp) => timestamp.endMs === undefined && !isAhead(timestamp, nowMs))
  // If one reading is in the future, the field may be an expiry or a delivery date.
  return past.length < readings.length ? undefined : past.sort((a, b) => b.timeMs - a.timeMs)[0]
}

/** A time without a zone may be the local time of a source east of UTC. */
const isAhead = (timestamp: Timestamp, nowMs: number): boolean =>
  isInFuture(timestamp, nowMs + (timestamp.kind === 'local' ? MAX_ZONE_OFFSET_MS : 0))

function checkAge({ field, timestamp }: DetectedTimestamp, { maxAgeMs = DEFAULT_MAX_AGE_MS }: CustomSource, nowMs: number): number {
  if (isAhead(timestamp, nowMs)) throw badTimestamp(`The price is dated ${formatTimestamp(timestamp)}, which is in the future.`)
  const ageMs = ageOf(timestamp, nowMs)
  if (ageMs <= maxAgeMs) return timestamp.timeMs
  const dated = `“${field}” is ${formatTimestamp(timestamp)}`
  throw new Fault('stale_price', `The price is ${formatAge(ageMs)} old (${dated}), and the max age is ${formatDuration(maxAgeMs)}.`, {
    remedy: 'Check that the source still updates. Otherwise change its “Max age” or “Timestamp path” under “Custom sources”.',
    retry: true,
  })
}

function timestampAt(body: Json, timePath: string, order: DateOrder | undefined, warn: (doubt: string) => void): Timestamp {
  const found = selectOne(body, timePath, TIME_PATH_REMEDY)
  const texts = typeof found === 'string' ? [found] : []
  const timestamp = readTimestamp(found, 'auto', order)
  if (!timestamp) {
    const needsOrder = texts.length > 0 && possibleOrders(texts).length > 0
    if (needsOrder) warn(`Set “Date order” to the order in which “${timePath}” has day, month and year.`)
    throw badTimestamp(`“${timePath}” holds no timestamp.`)
  }
  const advice = order ? undefined : dateOrderAdvice(texts)
  if (advice) warn(advice)
  return timestamp
}

function selectOne(body: Json, path: string, remedy: string): Json {
  const found = compilePath(path).select(body)
  if (found.length === 1 && found[0] !== undefined) return found[0]
  throw new Fault('source_error', `${found.length} values match “${path}”.`, { remedy })
}

const TIME_PATH_REMEDY = 'Set this source’s “Timestamp path” to the time of its price.'

const badTimestamp = (message: string): Fault => new Fault('source_error', message, { remedy: TIME_PATH_REMEDY })
