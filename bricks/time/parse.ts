import { type Exact, Fault, readDecimal, rescale, type SettingsFix, type Value } from '../kit'
import { ENGLISH_MONTHS, ENGLISH_WEEKDAYS } from '../kit/time/calendar-names'
import { DATE_ORDER_NAMES, dateAmbiguous, dateOrderAdvice } from '../kit/time/date-order'
import { isAmbiguousDate, readTimestamp } from '../kit/time/timestamp'
import { isZoneName, offsetMinutes } from '../kit/time/zone-offset'
import { asWarning } from '../kit/warning'
import type { TimeConfig } from './config'
import { fromLocalTime } from './zone'

/** The limit of JavaScript’s `Date`, in ms before or after 1970. */
export const MAX_DATE_MS = 8_640_000_000_000_000n

const PER_SECOND = { s: 1n, ms: 1000n, us: 1_000_000n, ns: 1_000_000_000n } as const
type UnixUnit = keyof typeof PER_SECOND
const UNITS: readonly UnixUnit[] = ['s', 'ms', 'us', 'ns']
const UNIT_NAMES = { s: 'seconds', ms: 'milliseconds', us: 'microseconds', ns: 'nanoseconds' } as const

/** The range of plausible times: 2000-01-01 to 2100-01-01, in Unix ms. */
const PLAUSIBLE_MS = { from: 946_684_800_000n, to: 4_102_444_800_000n }

/**
 * Parses a source’s time to Unix ms, rounding fractions of a millisecond down. @throws {Fault} `bad_time`, `time_unit`, `not_a_number`,
 * `bad_input`, `date_ambiguous`.
 */
export function parseTime(value: Value, config: TimeConfig, explain: (reason: string) => void): number {
  const { from } = config
  if (typeof value !== 'string')
    throw new Fault('bad_input', 'The value is no text or number.', { remedy: 'Check what is wired to “value”.' })
  if (from === 'iso') return parseIso(value, config)
  if (from === 'date') return parseDate(value, config, explain)
  return from === 'http' ? parseHttp(value) : parseUnix(value, from)
}

function parseUnix(text: string, unit: UnixUnit): number {
  const exact = readDecimal(text)
  const ms = toMs(exact, unit)
  const suggestedUnit = isPlausible(ms) ? undefined : UNITS.find((each) => each !== unit && isPlausible(toMs(exact, each)))
  if (suggestedUnit)
    throw new Fault('time_unit', `${text} in ${UNIT_NAMES[unit]} is ${describe(ms)}; it looks like ${UNIT_NAMES[suggestedUnit]}.`, {
      remedy: `Set “Input format” to ${suggestedUnit}.`,
    })
  if (ms > MAX_DATE_MS || ms < -MAX_DATE_MS) throw badTime(text, 'no calendar has this time')
  return Number(ms)
}

const toMs = ({ coefficient, scale }: Exact, unit: UnixUnit): bigint =>
  rescale({ coefficient: coefficient * 1_000_000_000n, scale: scale + String(PER_SECOND[unit]).length - 1 + 6 }, 0, 'floor').coefficient

const isPlausible = (ms: bigint): boolean => ms >= PLAUSIBLE_MS.from && ms < PLAUSIBLE_MS.to

const describe = (ms: bigint): string =>
  ms > MAX_DATE_MS || ms < -MAX_DATE_MS ? 'beyond any calendar' : `the year ${new Date(Number(ms)).getUTCFullYear()}`

// Matches an ISO 8601 date, optionally followed by “T” or a space and a time, and by an offset. Seconds and their fraction are optional.
const ISO = /^(\d{4})-(\d\d)-(\d\d)(?:[Tt ](\d\d):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?)?\s?([Zz]|[+-]\d\d:?\d\d)?$/

function parseIso(text: string, config: TimeConfig): number {
  const found = ISO.exec(text.trim())
  if (!found) throw badTime(text, 'it is not written like 2026-03-01T12:00:00Z', readAsDate(text))
  const [, year, month, day, hour = '00', minute = '00', second = '00', fraction = '', zone] = found
  const numbers = [year, month, day, hour, minute, second].map(Number)
  const ms = toUtcMs(text, numbers) + Number(fraction.slice(0, 3).padEnd(3, '0'))
  if (zone === undefined && isZoneName(config.offset)) return fromLocalTime(text, ms, config)
  return ms - zoneMinutes(text, zone, config.offset) * 60_000
}

/** A plain date or a period gives the time at which it starts. */
function parseDate(text: string, config: TimeConfig, explain: (reason: string) => void): number {
  const { dateOrder, offset } = config
  const timestamp = readTimestamp(text, 'date', dateOrder)
  if (!timestamp) {
    if (dateOrder === undefined && isAmbiguousDate(text)) throw dateAmbiguous(text, 'at the input')
    const contradicts = dateOrder !== undefined && readTimestamp(text, 'date') !== undefined
    throw badTime(text, contradicts ? `“Date order” is ${DATE_ORDER_NAMES[dateOrder]}, and there is no such day` : 'it is not a date')
  }
  const advice = dateOrder === undefined ? dateOrderAdvice([text]) : undefined
  if (advice) explain(asWarning(advice))
  const { timeMs, kind } = timestamp
  if (kind === 'instant') return timeMs
  return isZoneName(offset) ? fromLocalTime(text, timeMs, config) : timeMs - zoneMinutes(text, undefined, offset) * 60_000
}

function zoneMinutes(text: string, zone: string | undefined, fallback: string): number {
  if (zone === undefined) {
    if (fallback === '')
      throw badTime(text, 'it has no offset such as Z or +02:00, so it may be any of 24 hours; set Offset if you know it', [
        { title: 'Read it as UTC', settings: { offset: 'UTC' } },
      ])
    return offsetMinutes(fallback)
  }
  const found = /^([+-])(\d\d):?(\d\d)$/.exec(zone)
  if (!found) return 0
  if (Number(found[2]) > 14 || Number(found[3]) > 59) throw badTime(text, `there is no offset ${zone}`)
  return offsetMinutes(`${found[1]}${found[2]}:${found[3]}`)
}

const MONTHS = ENGLISH_MONTHS.map((name) => name.slice(0, 3))

// Matches an e-mail date (RFC 5322 §3.3) or an HTTP date (RFC 9110 §5.6.7). The only named zones are GMT, UTC and UT.
const HTTP = /^(?:([A-Z][a-z]{2}), ?)?(\d{1,2}) ([A-Z][a-z]{2}) (\d{4}) (\d\d):(\d\d)(?::(\d\d))? (GMT|UTC|UT|[+-]\d{4})$/

function parseHttp(text: string): number {
  const found = HTTP.exec(text.trim())
  if (!found) throw badTime(text, 'it is not written like Sun, 01 Mar 2026 12:00:00 GMT', readAsDate(text))
  const [, weekday, day, monthName = '', year, hour, minute, second = '00', zone = ''] = found
  const month = MONTHS.indexOf(monthName) + 1
  if (month === 0) throw badTime(text, `there is no month ${monthName}`)
  const local = toUtcMs(text, [year, month, day, hour, minute, second].map(Number))
  const actual = ENGLISH_WEEKDAYS[new Date(local).getUTCDay()]?.slice(0, 3)
  if (weekday !== undefined && weekday !== actual) throw badTime(text, `that day is a ${actual}, not a ${weekday}`)
  return local - zoneMinutes(text, /^[+-]/.test(zone) ? zone : 'Z', '') * 60_000
}

/** Converts a UTC date and time to Unix ms. Nonexistent dates are rejected, whereas `Date` would roll them over. */
function toUtcMs(text: string, [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0]: number[]): number {
  const date = new Date(0)
  date.setUTCFullYear(year, month - 1, day)
  if (date.getUTCMonth() !== month - 1 || date.getUTCDate() !== day) throw badTime(text, 'there is no such day')
  if (second === 60) throw badTime(text, 'leap seconds have no Unix time')
  if (hour > 23 || minute > 59 || second > 60) throw badTime(text, 'there is no such time of day')
  date.setUTCHours(hour, minute, second)
  return date.getTime()
}

const readAsDate = (text: string): SettingsFix[] =>
  readTimestamp(text, 'date') || isAmbiguousDate(text) ? [{ title: 'Read any calendar text', settings: { from: 'date' } }] : []

const badTime = (text: string, why: string, fixes: SettingsFix[] = []): Fault =>
  new Fault('bad_time', `“${text.trim().slice(0, 60)}” cannot be read as a time: ${why}.`, {
    remedy: 'Set “Input format” in the Time brick to the source’s format. “date” reads any calendar text, such as 20.11.2026.',
    fixes,
  })
