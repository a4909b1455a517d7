import { Fault } from '../fault'
import { findZone } from '../standards/time-zones'
import { type DayHours, MINUTES_PER_DAY, type OpeningHours, WEEKDAYS } from './schedule'

const EXAMPLE = 'America/New_York;O,O,O,O,0000-1700,C,1700-2400;1225/C'

const invalid = (message: string): Fault =>
  new Fault('bad_opening_hours', message, { remedy: `Write the time zone, seven days and the holidays, as in ${EXAMPLE}.` })

const split = (text: string, separator: string): string[] => text.split(separator).map((part) => part.trim())

/**
 * Reads Pyth’s market schedule notation, in which a holiday may also have a year. Unlike Pyth, it refuses what would have no effect, such as
 * a date that does not exist.
 * @throws {Fault} `bad_opening_hours`.
 *
 * @example
 * parseOpeningHours('Asia/Tokyo;O,O,O,O,0900-1130&1230-1530,C,C;0101/C,20270111/C')
 */
export function parseOpeningHours(text: string): OpeningHours {
  const [timeZone = '', week, exceptions = '', ...rest] = split(text, ';')
  if (week === undefined || rest.length > 0)
    throw invalid(`Opening hours are a time zone, seven days and the holidays, separated by semicolons, as in ${EXAMPLE}.`)
  const zone = findZone(timeZone)
  if (!zone) throw invalid(`“${timeZone}” is not a time zone. Use a name such as America/New_York.`)
  // EST has no summer time, and BST is Bangladesh.
  if (/^(?!UTC|GMT|[CEW]ET)[A-Z]{3}$/i.test(timeZone))
    throw invalid(`The time zone “${timeZone}” is ambiguous. Use a name such as America/New_York.`)
  const days = split(week, ',')
  if (days.length !== WEEKDAYS.length)
    throw invalid(`The week needs 7 days from Monday to Sunday, separated by commas, but has ${days.length}. Write C for a closed day.`)
  return { timeZone, zone, week: WEEKDAYS.map((name, at) => parseDay(days[at] ?? '', name)), holidays: parseHolidays(exceptions) }
}

/** Like {@link parseOpeningHours}, but returns the fault. */
export function tryOpeningHours(text: string): OpeningHours | Fault {
  try {
    return parseOpeningHours(text)
  } catch (error) {
    return Fault.from(error)
  }
}

function parseHolidays(text: string): Map<string, DayHours> {
  const holidays = new Map<string, DayHours>()
  for (const entry of split(text, ',').filter(Boolean)) {
    const [, year = '', month = '', day = '', hours] = /^(2\d{3})?(\d\d)(\d\d)\/(.*)$/.exec(entry) ?? []
    if (hours === undefined) throw invalid(`“${entry}” is not a holiday. Write its date and hours, as in 1225/C or 20271126/0930-1300.`)
    const date = year + month + day
    if (new Date(Date.UTC(Number(year || 2000), Number(month) - 1, Number(day))).getUTCMonth() !== Number(month) - 1)
      throw invalid(`The date ${date} does not exist. Write MMDD or YYYYMMDD.`)
    if (holidays.has(date)) throw invalid(`The holiday ${date} is listed twice. Remove one, or join their hours with &.`)
    holidays.set(date, parseDay(hours, date))
  }
  return holidays
}

function parseDay(text: string, name: string): DayHours {
  if (text === 'C') return []
  if (text === 'O') return [[0, MINUTES_PER_DAY]]
  const parts = split(text, '&').map((range) => {
    const [from, until, ...rest] = split(range, '-').map(minutesOf)
    if (from === undefined || until === undefined || rest.length > 0)
      throw invalid(`The hours “${range}” of ${name} are invalid. Write O for open, C for closed, or times up to 2400, as in 0930-1600.`)
    if (from >= until)
      throw invalid(
        `The hours ${range} of ${name} must end after they start. To pass midnight, end at 2400 and start the next day at 0000.`,
      )
    return [from, until] as const
  })
  return parts.sort(([a], [b]) => a - b)
}

const minutesOf = (time: string): number | undefined =>
  /^(?:(?:[01]\d|2[0-3])[0-5]\d|2400)$/.test(time) ? Number(time.slice(0, 2)) * 60 + Number(time.slice(2)) : undefined
