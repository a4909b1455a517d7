import { type ConfigIssue, Fault } from '../kit'
import type { Availability } from '../kit/definition/source'
import { warnOfUndatedHolidays } from '../kit/hours/describe'
import { tryOpeningHours } from '../kit/hours/parse'
import { ALWAYS_OPEN, hoursIn, nextOpening } from '../kit/hours/schedule'
import { standardHours } from '../kit/hours/standard-hours'
import { announcedWaitOf } from '../kit/sources/announced'
import { isUrlEntry, mainEntriesOf, minimumOfList, minSourcesOf, providerOfEntry } from '../kit/sources/entry-traits'
import type { ListedSource, SourcesConfig } from '../kit/sources/schema'

/** How long health lets a source without a max age wait for its first value after an opening. */
const DEFAULT_WARM_UP_MS = 3_600_000
/** The compiler has no clock, so it tries the weekly hours in this year. */
const SAMPLE_YEAR = 2027

/** Returns when enough of the sources have a value, or undefined if they always should. Invalid hours are a failure, so they close nothing. */
export function availabilityOf(config: SourcesConfig): Availability | undefined {
  const sources = mainEntriesOf(config.sources)
  const urls = sources.filter(isUrlEntry)
  const timed = urls.filter(({ guards }) => guards.openingHours)
  const hasCondition = urls.some(({ confirmed }) => confirmed.when !== undefined)
  const waitOf = (entries: typeof urls) => Math.max(0, ...entries.map(announcedWaitOf))
  const announcedWaitMs = waitOf(urls)
  if (timed.length === 0 && !hasCondition && announcedWaitMs === 0) return undefined
  const announcedGapMs = waitOf(urls.filter(({ confirmed }) => confirmed.time?.announced))
  const all = sources.map((entry) =>
    isUrlEntry(entry) && entry.guards.openingHours ? tryOpeningHours(entry.guards.openingHours) : ALWAYS_OPEN,
  )
  const valid = all.map((hours) => (hours instanceof Fault ? ALWAYS_OPEN : hours))
  const providers = sources.map(providerOfEntry)
  const byProvider = [...new Set(providers)].map((provider) => ({ min: 1, of: valid.filter((_, at) => providers[at] === provider) }))
  const { needed, countsProviders } = minimumOfList(config)
  return {
    schedule: { min: needed, of: countsProviders ? byProvider : valid },
    warmUpMs: Math.max(0, ...timed.map(({ guards }) => guards.maxAgeMs ?? DEFAULT_WARM_UP_MS)),
    hasCondition,
    ...(announcedWaitMs > 0 && { announcedWaitMs, announcedGapMs }),
  }
}

/** Reports opening hours that are invalid, or that may let a wrong day or an old value pass. */
export function checkHours({ guards, confirmed }: ListedSource): ConfigIssue[] {
  if (!guards.openingHours) return []
  const path = 'guards.openingHours'
  const hours = tryOpeningHours(guards.openingHours)
  if (hours instanceof Fault) {
    const standard = standardHours(guards.openingHours)
    const message = tryOpeningHours(standard) instanceof Fault ? hours.message : `Write the hours in their standard form: ${standard}`
    return [{ code: hours.code, path, message }]
  }
  const undated = warnOfUndatedHolidays(hours)
  const issues: ConfigIssue[] = undated ? [{ code: 'holiday_without_year', severity: 'warning', path, message: undated }] : []
  if (confirmed.time) return issues
  const message =
    'It has no time, so after an opening, the last session’s value counts as a new one. Confirm a time if the response has one.'
  return [...issues, { code: 'hours_without_time', severity: 'warning', path, message }]
}

/** Warns if the hours never let enough sources be open together. */
export function checkOverlap(config: SourcesConfig): ConfigIssue[] {
  const min = minSourcesOf(config)
  const schedule = availabilityOf(config)?.schedule
  if (!schedule || min > config.sources.length) return []
  const openDates = hoursIn(schedule).flatMap(({ holidays }) => [...holidays].filter(([date, day]) => date.length > 4 && day.length > 0))
  const lastYear = Math.max(0, ...openDates.map(([date]) => Number(date.slice(0, 4)))) || SAMPLE_YEAR
  if (nextOpening(schedule, Date.UTC(lastYear, 0, 0)) !== undefined) return []
  const problem = min === 1 ? 'No source is ever open' : `${min} sources are never open at the same time`
  return [
    { code: 'never_open', severity: 'warning', path: 'sources', message: `${problem}, so every run is skipped. Check the opening hours.` },
  ]
}

/** The codes of opening hours. */
export const HOURS_CODES = {
  bad_opening_hours: {
    title: 'The opening hours are invalid',
    cause: 'They are not a time zone, seven days and a list of holidays in Pyth’s market schedule notation.',
    remedy: 'Correct the part that the message names. An example is America/New_York;O,O,O,O,0000-1700,C,1700-2400;1225/C.',
  },
  holiday_without_year: {
    title: 'A holiday has no year',
    cause: 'A date such as 0326 applies every year. If the holiday moves, the source is closed on the wrong day next year.',
    remedy: 'Write the date with its year, such as 20270326, once for each year.',
  },
  hours_without_time: {
    title: 'A source with opening hours has no time',
    cause: 'Without a time, a run cannot tell whether the source has updated since it opened.',
    remedy: 'Confirm the source’s time. If it has none, start its hours late enough for it to have updated.',
  },
  never_open: {
    title: 'Too few sources are ever open together',
    cause: 'The opening hours never let “Min sources” be reached, so nothing is ever written.',
    remedy: 'Correct the hours and their time zones, add a source, or lower “Min sources”.',
  },
}
