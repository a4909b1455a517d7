import { parseCalendar } from './calendar'
import { ENGLISH_MONTHS } from './calendar-names'

const MONTHS = ENGLISH_MONTHS.map((name) => name.slice(0, 3).toLowerCase())
const WEEKDAY = '(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?'
const MONTH = `(?<month>${MONTHS.join('|')})[a-z]*`
const CLOCK = String.raw`(?<hour>\d\d?):(?<minute>\d\d)(?::(?<second>\d\d)(?:[.,](?<fraction>\d+))?)?`
const ZONE = String.raw`(?: ?(?:(?<utc>z|utc?|gmt)|(?:utc|gmt)?(?<sign>[+-])(?<zoneHours>0\d|1[0-4])(?::?(?<zoneMinutes>[0-5]\d))?(?: utc)?))?`

/** `Date.parse` is not used on a source’s text, because its result depends on the JavaScript engine and on the machine’s time zone. */
const CALENDAR_FORMATS = [
  // ISO 8601 and its common variants: 2026-11-22T14:32:00.5+01:00, 2026/11/22 14:32.
  String.raw`(?<year>\d{4})[-/.](?<month>\d\d?)[-/.](?<day>\d\d?)(?:[t ]${CLOCK}${ZONE})?`,
  // The basic format of ISO 8601: 20261122, 20261122T143200Z.
  String.raw`(?<year>20\d\d)(?<month>\d\d)(?<day>\d\d)(?:t?(?<hour>\d\d)(?<minute>\d\d)(?<second>\d\d)?${ZONE})?`,
  // HTTP and email: Sun, 22 Nov 2026 14:32:00 GMT, and the obsolete Sunday, 22-Nov-26 14:32:00 GMT.
  String.raw`${WEEKDAY}(?<day>\d\d?)[ -]${MONTH}[ -](?<year>\d{4}|\d\d)(?:,? ${CLOCK}${ZONE})?`,
  // Nov 22, 2026 14:32:00 UTC.
  String.raw`${WEEKDAY}${MONTH} (?<day>\d\d?),? (?<year>\d{4})(?:,? ${CLOCK}${ZONE})?`,
  // The asctime format, which HTTP also allows: Sun Nov 22 14:32:00 2026.
  String.raw`${WEEKDAY}${MONTH} {1,2}(?<day>\d\d?) ${CLOCK}${ZONE} (?<year>\d{4})`,
].map((format) => new RegExp(`^${format}$`, 'i'))

/**
 * Reads the notations that standards define: ISO 8601, HTTP and email dates, and asctime. None of them depends on a date order. A year
 * of two digits is in the 1900s from 70 on.
 */
export function readStandardText(text: string): { timeMs: number; kind: 'instant' | 'local' | 'day' } | undefined {
  const parts = CALENDAR_FORMATS.map((format) => format.exec(text)?.groups).find((groups) => groups !== undefined)
  if (!parts) return undefined
  const { year = '', month = '', day, hour, minute, second, fraction = '', utc, sign, zoneHours, zoneMinutes } = parts
  const monthNumber = /\d/.test(month) ? month : String(MONTHS.indexOf(month.toLowerCase()) + 1)
  const date = `${year.padStart(4, Number(year) < 70 ? '20' : '19')}-${pad(monthNumber)}-${pad(day)}`
  const time = `${pad(hour)}:${pad(minute)}:${pad(second)}.${fraction.slice(0, 3).padEnd(3, '0')}`
  const timeMs = parseCalendar(`${date}T${time}${sign === undefined ? 'Z' : `${sign}${zoneHours}:${pad(zoneMinutes)}`}`)
  if (Number.isNaN(timeMs)) return undefined
  return { timeMs, kind: hour === undefined ? 'day' : (utc ?? sign) === undefined ? 'local' : 'instant' }
}

const pad = (digits = ''): string => digits.padStart(2, '0')
