import { unicodePattern } from '../standards/unicode/pattern'
import { normalizeTimeText } from '../time/calendar-text'
import { readTimestamp, type Timestamp } from '../time/timestamp'
import { offsetAt, offsetMinutes } from '../time/zone-offset'
import { stepsOf } from './path'
import type { ConfirmedTime } from './schema'
import { type Row, requireText, type Source, sourceChanged } from './source'

const UNIT_NAMES = { s: 'seconds', ms: 'milliseconds', us: 'microseconds', ns: 'nanoseconds' }

/** Joins the fields of a time. Several whole numbers are the year, month, day, hour, minute and second, in this order. */
export function joinTime(parts: readonly string[]): string {
  const text = parts.join(' ').trim()
  if (parts.length < 2 || !/^\d{4}(?: \d\d?)+$/.test(text)) return text
  const [year, month, day, hour, minute = '00', second = '00'] = parts.map((part) => part.padStart(2, '0'))
  return `${year}-${month}${day ? `-${day}` : ''}${hour ? `T${hour}:${minute}:${second}` : ''}`
}

/** Reduces a date to its notation, in which 20.11.2026 equals 1.2.2027, but not 11/20/2026. */
export const notationOf = (text: string): string =>
  normalizeTimeText(text)
    .replace(/\d\d?:\d\d.*/, '')
    .replace(unicodePattern(/\p{L}+\.?/gu).for(text), 'a')
    .replace(/\d+/g, ({ length }) => (length > 2 ? 'Y' : '9'))

/** Returns the functions that read a row’s time in the confirmed notation. They throw `source_changed`. */
export function timeReader(source: Source, { paths, format, example = '', dateOrder, timeZone }: ConfirmedTime) {
  const fields = paths.map(stepsOf)
  const isUnix = format !== 'date' && format !== 'period'
  const [notation, { kind } = { kind: undefined }] = [notationOf(example), readTimestamp(example, format, dateOrder)]

  function written(row: Row | undefined) {
    const parts = fields.map((steps) => requireText(source, steps, row))
    return { text: joinTime(parts.map(({ text }) => text.trim())), place: () => parts[0]?.place() }
  }

  function read(row: Row | undefined): Timestamp & { text: string } {
    const { text, place } = written(row)
    const timestamp = readTimestamp(text, format, dateOrder)
    if (!timestamp || (!isUnix && (timestamp.kind !== kind || notationOf(text) !== notation))) {
      const expected = isUnix ? `a Unix time in ${UNIT_NAMES[format]}` : `a date like “${example}”`
      throw sourceChanged(`${place()} is ${text === '' ? 'empty' : `“${text.slice(0, 64)}”`}, but was ${expected}.`)
    }
    if (timestamp.kind !== 'local' || timeZone === undefined) return { ...timestamp, text }
    const toUtc = (nearMs: number) => timestamp.timeMs - offsetMinutes(offsetAt(timeZone, nearMs)) * 60_000
    return { timeMs: toUtc(toUtc(timestamp.timeMs)), kind: 'instant', text }
  }

  return {
    /** Returns a number that sorts rows by time. Unlike the time that is output, it may be a Unix time before 2000. */
    orderOf(row: Row | undefined): number {
      const text = isUnix ? written(row).text : ''
      return /^-?\d+(?:\.\d+)?$/.test(text) ? Number(text) : read(row).timeMs
    },
    /** Returns the time as ISO 8601 text. A plain date and a period stay what they are, because they age from their end. */
    textOf(row: Row | undefined): string {
      const { timeMs, kind, endMs, text } = read(row)
      const iso = new Date(timeMs).toISOString().replace('.000', '')
      return endMs !== undefined ? text : kind === 'day' ? iso.slice(0, 10) : iso
    },
  }
}
