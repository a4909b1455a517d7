import { unicodePattern } from '../standards/unicode/pattern'
import { normalizeTimeText } from '../time/calendar-text'
import { DAY_MS } from '../time/day'
import { ROW, stepsOf } from './path'
import type { ConfirmedTime } from './schema'
import { type Row, requireText, type Source, sourceChanged } from './source'
import { beforeSkip, instantsOf, resolveRepeatedHour, toUtc } from './time/local-times'
import { instantsOfPeriod, splitNumbered } from './time/numbered-periods'
import { inUsualOrder, readWrittenTime, splitInterval, type WrittenTime } from './time/written-time'

const UNIT_NAMES = { s: 'seconds', ms: 'milliseconds', us: 'microseconds', ns: 'nanoseconds' }

/** Joins the fields of a time. Several whole numbers are the year, month, day, hour, minute and second, in this order. */
export function joinTime(parts: readonly string[]): string {
  const text = parts.join(' ').trim()
  if (parts.length < 2 || !/^\d{4}(?: \d\d?)+$/.test(text)) return text
  const [year, month, day, hour, minute = '00', second = '00'] = parts.map((part) => part.padStart(2, '0'))
  return `${year}-${month}${day ? `-${day}` : ''}${hour ? `T${hour}:${minute}:${second}` : ''}`
}

/** Joins the fields of a date and, in the last one, the number of a part of that day. */
export const joinNumbered = (parts: readonly string[]): string => [joinTime(parts.slice(0, -1)), ...parts.slice(-1)].join(' ').trim()

/** Reduces a date to its notation, in which 20.11.2026 equals 1.2.2027, but not 11/20/2026. */
export const notationOf = (text: string): string =>
  normalizeTimeText(text)
    .replace(/\d\d?:\d\d.*/, '')
    .replace(unicodePattern(/\p{L}+\.?/gu).for(text), 'a')
    .replace(/\d+/g, ({ length }) => (length > 2 ? 'Y' : '9'))

/** What decides the instant of a local time in the hour that a change of clocks repeats. */
interface TimeContext {
  /** The rows of the series, in the order of the response. */
  rows?: readonly Row[]
  nowMs?: number
  /** Tells apart rows that may have the same time. */
  seriesOf?: ((row: Row) => string) | undefined
  /** Whether the times are the ends of periods. */
  isEnd?: boolean
}

/** Returns the functions that read a row’s time in the confirmed notation. They throw `source_changed`. */
export function timeReader(
  source: Source,
  { paths, format, example = '', dateOrder, timeZone, interval, numbered, extraHour }: ConfirmedTime,
  { rows = [], nowMs = 0, seriesOf, isEnd = false }: TimeContext = {},
) {
  const fields = paths.map(stepsOf)
  const isUnix = format !== 'date' && format !== 'period'
  const kindOf = (time: WrittenTime | undefined) => (time?.offsetsMs?.length && !timeZone ? 'instant' : time?.kind)
  const notationIn = (text: string) => notationOf(inUsualOrder(text))
  const [notation, kind] = [notationIn(example), kindOf(readWrittenTime(example, format, dateOrder))]
  // A quote may give only its date after the close. The start of that day never makes it look newer, but could not order rows.
  const mayLackClock = kind === 'local' && !fields.some((steps) => steps.includes(ROW))
  const cache = new Map<Row['key'] | undefined, ReturnType<typeof readNumbered>>()
  let periods: ReturnType<typeof splitNumbered>[] | undefined
  let resolved: Map<Row['key'] | undefined, number | undefined> | undefined

  function written(row: Row | undefined, from = fields) {
    const parts = from.map((steps) => requireText(source, steps, row))
    return { text: (numbered ? joinNumbered : joinTime)(parts.map(({ text }) => text.trim())), place: () => parts[0]?.place() }
  }

  /** Reads a time with the instants that it can mean. `fitsZone` is false if its abbreviation contradicts the confirmed zone. */
  function readText({ text, place }: ReturnType<typeof written>, asEnd: boolean) {
    const parsed = readWrittenTime(text, format, dateOrder)
    const lacksClock = mayLackClock && parsed?.kind === 'day' && notationIn(text) === notation.replace(/[ ,]+$|(?<=9)a$/, '')
    const time: WrittenTime | undefined = lacksClock ? { timeMs: parsed.timeMs, kind: 'local' } : parsed
    if (!time || (!isUnix && !lacksClock && (kindOf(time) !== kind || notationIn(text) !== notation))) {
      const expected = isUnix ? `a Unix time in ${UNIT_NAMES[format]}` : `a date like “${example}”`
      throw sourceChanged(`${place()} is ${text === '' ? 'empty' : `“${text.slice(0, 64)}”`}, but was ${expected}.`)
    }
    const { timeMs, offsetsMs = [] } = time
    if (time.kind !== 'local' || timeZone === undefined) return { ...time, text, instants: [timeMs - (offsetsMs[0] ?? 0)], fitsZone: true }
    const possible = instantsOf(timeMs, timeZone, asEnd)
    const stated = possible.filter((instant) => offsetsMs.includes(timeMs - instant)).slice(-1)
    // Some sources write CET all year for their local time, so the confirmed zone has priority.
    return { ...time, text, instants: stated.length > 0 ? stated : possible, fitsZone: stated.length > 0 || offsetsMs.length === 0 }
  }

  function readNumbered(
    { text, place }: ReturnType<typeof written>,
    { from, lengthMs }: NonNullable<typeof numbered>,
  ): ReturnType<typeof readText> & { isUncertain?: boolean } {
    const { date = text, number = -1, end } = splitNumbered(text) ?? {}
    const [dayMs, startMs] = [readText({ text: date, place }, false).timeMs, (number - from) * lengthMs]
    const period = instantsOfPeriod({ dayMs, startMs, lengthMs }, { timeZone, extraHour }, () => {
      periods ??= rows.map((row) => splitNumbered(written(row).text))
      return periods.flatMap((each) => (each?.date === date ? [(each.number - from) * lengthMs] : []))
    })
    if (!period || (end !== undefined && (end - number + 24) % 24 > 2))
      throw sourceChanged(`The time “${text}” at ${place()} is not one of that day’s periods of ${lengthMs / 60_000} minutes.`)
    return {
      kind: 'local',
      timeMs: dayMs + startMs,
      text,
      instants: period.instants,
      fitsZone: true,
      ...(period.isUncertain && end === undefined && { isUncertain: true }),
    }
  }

  function read(row: Row | undefined): ReturnType<typeof readNumbered> {
    const known = cache.get(row?.key)
    if (known) return known
    const { text, place } = written(row)
    const time = numbered
      ? readNumbered({ text, place }, numbered)
      : readText({ text: (interval && splitInterval(text)?.start) || text, place }, isEnd)
    cache.set(row?.key, time)
    return time
  }

  function instantOf(row: Row | undefined): number {
    const {
      instants: [only, second],
      timeMs,
      text,
    } = read(row)
    if (second === undefined) return only ?? beforeSkip(timeMs, timeZone ?? 'UTC')
    if (!resolved?.has(row?.key)) {
      const isInSeries = fields.some((steps) => steps.includes(ROW)) && rows.some(({ key }) => key === row?.key)
      const series: readonly (Row | undefined)[] = isInSeries ? rows : [row]
      const local = series.map((each) => ({
        wallMs: read(each).timeMs,
        instants: read(each).instants,
        series: (each && seriesOf?.(each)) ?? '',
      }))
      resolved = new Map(resolveRepeatedHour(local, nowMs)?.map((instant, at) => [series[at]?.key, instant]))
    }
    const instant = resolved.get(row?.key)
    if (instant === undefined) throw sourceChanged(`“${text}” occurs twice in ${timeZone}, and the rows do not show which is meant.`)
    return instant
  }

  return {
    read,
    instantOf,
    /** Returns the instant at which a row says that it ends, in its interval or in the fields `end`. An empty end is Infinity. */
    endOf(row: Row, end: readonly string[] | undefined): number | undefined {
      if (numbered) return instantOf(row) + numbered.lengthMs
      const { text, place } = written(row, end?.map(stepsOf))
      const stated = end ? { end: text, sharesDate: end.length > 1 && end[0] === paths[0] } : interval && splitInterval(text)
      if (!stated || 'lengthMs' in stated) return stated && instantOf(row) + stated.lengthMs
      if (text === '') return Infinity
      const time = readText({ text: stated.end, place }, true)
      if (time.kind === 'day') return toUtc(time.endMs ?? time.timeMs + DAY_MS, timeZone ?? 'UTC')
      // The last row of a day ends at 00:00, which is on the next day.
      const lengthMs = time.timeMs - read(row).timeMs + DAY_MS
      const endMs =
        time.instants.find((instant) => instant > instantOf(row)) ?? instantOf(row) + (stated.sharesDate ? lengthMs % DAY_MS : 0)
      // An end such as 09:59:59 includes its last second.
      return endMs % 60_000 >= 59_000 ? Math.ceil(endMs / 60_000) * 60_000 : endMs
    },
    /** Returns a number that sorts rows by time. Unlike the time that is output, it may be a Unix time before 2000. */
    orderOf(row: Row | undefined): number {
      const text = isUnix ? written(row).text : ''
      return /^-?\d+(?:\.\d+)?$/.test(text) ? Number(text) : instantOf(row)
    },
    /** Returns the time as ISO 8601 text. A plain date and a period stay what they are, because they age from their end. */
    textOf(row: Row | undefined, timeMs = instantOf(row)): string {
      const { kind, endMs, text, isUncertain } = read(row)
      if (isUncertain)
        throw sourceChanged(
          `“${text}” is on a day with 25 hours, and it was not confirmed whether the highest number is the last or the repeated hour.`,
        )
      const iso = new Date(timeMs).toISOString().replace('.000', '')
      return endMs !== undefined ? text : kind === 'day' ? iso.slice(0, 10) : iso
    },
  }
}

export type TimeReader = ReturnType<typeof timeReader>

/** Whether an instant is the midnight as which the source writes a date. An offset in the example may since have changed by an hour. */
export function isMidnight(timeMs: number, { example, dateOrder, timeZone = 'UTC' }: ConfirmedTime): boolean {
  if (example === undefined) return timeMs % DAY_MS === 0
  if (!/[T ]0?0:00(?!:?\d?[1-9])|12:00(?::00)? ?AM|^\/Date\(\d+00000\D/.test(inUsualOrder(example))) return false
  const first = readWrittenTime(example, 'date', dateOrder)
  if (first?.kind === 'instant' && first.timeMs % DAY_MS !== 0)
    return [-3_600_000, 0, 3_600_000].some((shiftMs) => (timeMs + shiftMs - first.timeMs) % DAY_MS === 0)
  return [Math.floor, Math.ceil].some((round) => toUtc(round(timeMs / DAY_MS) * DAY_MS, timeZone) === timeMs)
}
