import { Cron, CronPattern } from 'croner'
import type { z } from 'zod'
import { Fault, nextOnGrid } from '../kit'
import { findZone } from '../kit/standards/time-zones'
import { parseDate } from '../kit/standards/time-zones/parse-date'
import type { Zone } from '../kit/standards/time-zones/periods'
import type { cronConfig } from './config'
import { firstShownAt, nextInZone } from './in-zone'

/** Settings of the cron trigger, with defaults applied. */
export type Schedule = z.output<typeof cronConfig>

type NextDue = (zone: Zone, afterMs: number) => number | null

const MAX_CACHED = 1_000
const cronCache = new Map<string, NextDue>()

/**
 * Returns the parsed cron expression, without starting a timer. It is cached, because parsing is slower than querying it. @throws {Fault}
 * `bad_cron`.
 */
function cachedCron(schedule: Schedule): NextDue {
  const key = JSON.stringify([schedule.expression, schedule.timeZone])
  const known = cronCache.get(key)
  if (known) return known
  const read = parse(schedule)
  const oldest = cronCache.keys().next()
  if (cronCache.size >= MAX_CACHED && !oldest.done) cronCache.delete(oldest.value)
  cronCache.set(key, read)
  return read
}

function parse({ expression, timeZone }: Schedule): NextDue {
  const mode = '5-or-6-parts'
  try {
    // Croner only sees UTC, because it would take any other zone’s rules from the host.
    const cron = new Cron(expression, { utcOffset: 0, paused: true, mode })
    if (cron.getOnce()) return dueOnce(expression, timeZone)
    const { isFixedTime } = new CronPattern(expression, undefined, { mode })
    const nextAfter = (wallMs: number) => cron.nextRun(new Date(wallMs))?.getTime() ?? null
    return (zone, afterMs) => nextInZone({ nextAfter, isFixedTime }, zone, afterMs)
  } catch (cause) {
    throw new Fault(
      'bad_cron',
      `“${expression}” in ${timeZone} is not a valid schedule: ${cause instanceof Error ? cause.message : String(cause)}`,
      {
        remedy: 'Write five fields: minute, hour, day, month, weekday, such as “*/5 * * * *”.',
        cause,
      },
    )
  }
}

/** Croner also accepts a date in place of an expression. It has an offset if a sign or Z follows the day, and keeps its ms only in UTC. */
function dueOnce(date: string, timeZone: string): NextDue {
  const writtenMs = timeZone === 'UTC' ? parseDate(date) : Math.floor(parseDate(date) / 1000) * 1000
  return (zone, afterMs) => {
    const dueMs = /[Z+-]/.test(date.slice(9)) ? writtenMs : firstShownAt(zone, writtenMs)
    return dueMs > afterMs ? dueMs : null
  }
}

const EVERY_MINUTES = /^\*(?:\/(1|2|3|5|10|15|30))? \* \* \* \*$/

/** Returns the first due time after `afterMs`, in Unix ms, or null if there is no further one. @throws {Fault} `bad_cron`, `bad_time_zone`. */
export function nextDue(schedule: Schedule, afterMs: number): number | null {
  // The most common schedules are fixed intervals, which are many times faster to compute without the cron library. A backtest needs every
  // due time of a year.
  const minutes = schedule.timeZone === 'UTC' ? EVERY_MINUTES.exec(schedule.expression) : null
  if (minutes) return nextOnGrid({ everyMs: Number(minutes[1] ?? 1) * 60_000, anchorMs: 0, offsetMs: 0 }, afterMs)
  return cachedCron(schedule)(zoneOf(schedule), afterMs)
}

function zoneOf({ timeZone }: Schedule): Zone {
  const zone = findZone(timeZone)
  if (zone) return zone
  throw new Fault('bad_time_zone', `“${timeZone}” is not a valid time zone.`, { remedy: 'Use a name such as UTC or Europe/Zurich.' })
}

/** Returns the fault that makes the schedule unusable, or undefined if it is valid. Never throws. */
export function findScheduleFault(schedule: Schedule): Fault | undefined {
  try {
    cachedCron(schedule)
    zoneOf(schedule)
    return undefined
  } catch (error) {
    return Fault.from(error)
  }
}
