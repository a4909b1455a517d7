import type { Availability } from '../../../../bricks/kit/definition/source'
import { isOpenAt, nextClosing, nextOpenRun } from '../../../../bricks/kit/hours/schedule'
import {
  intervalsAfter,
  intervalsAtClockChanges,
  lastDueBetween,
  type NextDue,
  type RunTimes,
  SAMPLE_FROM_MS,
  YEAR_MS,
} from '../../../workflow/compile/run-times'
import { nextRunWithValue } from '../../evaluate/next-run'

const HOUR_MS = 3_600_000
/** An interval is a pause if it exceeds both this multiple of the median and an hour. Clock changes and months vary by less. */
const PAUSE_FACTOR = 1.5
/** A pause either recurs daily or covers a whole day, so probes this far apart find each one. */
const PROBES = { firstDays: { stepMs: HOUR_MS, spanMs: 48 * HOUR_MS }, year: { stepMs: 23 * HOUR_MS, spanMs: YEAR_MS } }

/** Returns the longest time between two runs outside a schedule’s pauses, and the longest of all within a year. Null unless it repeats. */
export function runGapsOf(times: RunTimes, fromMs: number): { openMs: number; longestMs: number } | null {
  const { next, periodMs } = times
  if (periodMs) return { openMs: periodMs, longestMs: periodMs }
  // The sample is fixed, so that what counts as a pause does not depend on the day on which it is asked.
  const sample = intervalsAfter(next, SAMPLE_FROM_MS)
  const medianMs = sample.toSorted((a, b) => a - b)[sample.length >> 1]
  if (medianMs === undefined) return null
  const intervals = [...sample, ...intervalsAtClockChanges(times, fromMs).flat()]
  let longestMs = Math.max(...intervals)
  for (const { stepMs, spanMs } of Object.values(PROBES))
    for (let dueMs = next(fromMs); dueMs !== null && dueMs < fromMs + spanMs; dueMs = next(dueMs + stepMs - 1))
      if (next(dueMs - longestMs - 1) === dueMs) {
        longestMs = Math.max(longestMs, dueMs - (lastDueBetween(next, dueMs - YEAR_MS, dueMs - 1) ?? dueMs))
        intervals.push(longestMs)
      }
  return { openMs: Math.max(...intervals.filter((ms) => ms <= Math.max(PAUSE_FACTOR * medianMs, HOUR_MS))), longestMs }
}

/** Returns the longest time within a year from the last run before the sources close to the next one with a value, or 0 if they stay open. */
export function longestClosureMs(next: NextDue, availability: Availability, fromMs: number): number {
  const { schedule } = availability
  // A closure that has already begun counts from its start.
  let startMs = fromMs
  for (let backMs = HOUR_MS; !isOpenAt(schedule, startMs) && backMs < YEAR_MS; backMs *= 2)
    startMs = Math.min(fromMs, nextOpenRun(schedule, next, fromMs - backMs) ?? fromMs)
  let longestMs = 0
  for (let runMs = nextOpenRun(schedule, next, startMs); runMs !== undefined && runMs < fromMs + YEAR_MS; ) {
    const closesMs = nextClosing(schedule, runMs)
    if (closesMs === undefined) break
    const lastMs = lastDueBetween(next, runMs, closesMs - 1) ?? runMs
    longestMs = Math.max(longestMs, (nextRunWithValue(next, availability, lastMs) ?? lastMs) - lastMs)
    runMs = nextOpenRun(schedule, next, closesMs)
  }
  return longestMs
}
