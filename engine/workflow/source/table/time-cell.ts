import { normalizeTimeText, readCalendarText } from '../../../../bricks/kit/time/calendar-text'
import { type DateReadings, inAnyOrder, readDateText } from '../../../../bricks/kit/time/date-text'
import { readTimestamp } from '../../../../bricks/kit/time/timestamp'
import { readNumberCell } from './number-cell'

/** A parsed time cell. `date` has one reading for each date order, and the wall-clock time is the chosen reading plus `clockMs`. */
export interface TimeCell {
  kind: 'calendar' | 'unix' | 'serial'
  date: DateReadings
  clockMs: number
  /** Undefined if the cell names no time zone. */
  offsetMs: number | undefined
}

const EPOCH = inAnyOrder(0)
/** Spreadsheets count days from 30 December 1899. Only the years 1980 to 2099 are accepted, so that few other numbers pass for dates. */
const SERIAL = { epoch: 25_569, min: 29_221, max: 73_051 }

/** Creates a reader of time cells. It caches dates, which many rows share. It returns undefined for a text without the form of a time. */
export function createTimeReader(): (text: string) => TimeCell | undefined {
  const dates = new Map<string, DateReadings | undefined>()
  function readDate(text: string, hasClock: boolean) {
    if (!dates.has(text)) dates.set(text, readDateText(text))
    return dates.get(text) ?? (hasClock && /^\d{5}$/.test(text) ? readNumeric(text)?.date : undefined)
  }
  return (cell) => {
    if (cell.length > 100) return undefined
    if (/^[1-3]\d{9}(?:\d{3}){0,3}$/.test(cell)) return unixCell(Number(cell.padEnd(13, '0').slice(0, 13)))
    const calendar = readCalendarText(cell, readDate)
    return calendar
      ? { kind: 'calendar', date: calendar.date, clockMs: calendar.clockMs, offsetMs: calendar.offsetMs }
      : readNumeric(normalizeTimeText(cell))
  }
}

const unixCell = (ms: number): TimeCell => ({ kind: 'unix', date: EPOCH, clockMs: ms, offsetMs: 0 })

/** Reads a serial date or a Unix time. Both decimal marks are tried; the accepted ranges are so narrow that at most one gives a time. */
function readNumeric(text: string): TimeCell | undefined {
  const cell = readNumberCell(text)
  if (cell?.unit !== '') return undefined
  for (const number of [cell.point, cell.comma]) {
    if (number === undefined) continue
    const days = Number(number)
    if (days >= SERIAL.min && days < SERIAL.max) {
      // A spreadsheet saves five decimals of a day, which is just enough for whole seconds.
      const date = inAnyOrder(Math.round((days - SERIAL.epoch) * 86_400) * 1000)
      return { kind: 'serial', date, clockMs: 0, offsetMs: undefined }
    }
    const unix = days > 9e8 ? (['s', 'ms', 'us', 'ns'] as const) : []
    for (const unit of unix) {
      const time = readTimestamp(number, unit)
      if (time) return unixCell(time.timeMs)
    }
  }
  return undefined
}
