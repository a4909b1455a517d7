import type { Schedule } from '../../../../bricks/kit/hours/schedule'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import type { BundleContent } from '../../../workflow/bundle/bundle'
import type { Catalogue } from '../../../workflow/compile/resolve'
import { intervalsAfter, lastDueBetween, type NextDue } from '../../../workflow/compile/run-times'
import { intermittentOutputsOf } from '../../evaluate/availability'
import { planRunTimes } from '../../evaluate/next-run'
import { landingTimesOf, writeSkipsOf } from '../../schedule/write-skip'
import { longestClosureMs, runGapsOf } from './run-gaps'

/** Gives a time in ms for the id of a write’s step, or null if its writes depend on the data, or on an outside trigger. */
type ByWrite = (settle: string) => number | null

/** Returns the longest time between two runs outside the schedule’s pauses, or undefined without a repeating schedule. */
export const runGapOf = (content: BundleContent, catalogue: Catalogue, nowMs: number): number | undefined =>
  scheduleOf(content, catalogue, nowMs)?.gaps?.openMs

/**
 * Returns the longest time between two writes of each feed while it is open and nothing fails.
 * @example writeGapsOf(bundle.content, catalogue, Date.now())('feed') // 3_600_000 for a heartbeat of 1 h
 */
export function writeGapsOf(content: BundleContent, catalogue: Catalogue, nowMs: number): ByWrite {
  const gapMs = runGapOf(content, catalogue, nowMs)
  return withHeartbeats(content, catalogue, () => gapMs)
}

/**
 * Returns the longest time between two writes of each feed across a planned closure of the next year: a pause of its schedule, or its
 * sources’ closed hours and holidays. It is null for a feed without closures, and otherwise at least its write gap.
 * @example closedGapsOf(bundle.content, catalogue, Date.now())('feed') // 259_200_000 for one run on each weekday
 */
export function closedGapsOf(content: BundleContent, catalogue: Catalogue, nowMs: number): ByWrite {
  const schedule = scheduleOf(content, catalogue, nowMs)
  return withHeartbeats(content, catalogue, (settle) => {
    if (!schedule?.gaps) return undefined
    const { next, fromMs, gaps, closures } = schedule
    const availability = intermittentOutputsOf(content.plan.steps, catalogue).get(settle)
    const closureMs = availability
      ? cached(closures, `${availability.warmUpMs} ${keyOf(availability.schedule)}`, () => longestClosureMs(next, availability, fromMs))
      : 0
    const longestMs = Math.max(gaps.longestMs, closureMs) + (availability?.announcedGapMs ?? 0)
    return longestMs > gaps.openMs ? longestMs : undefined
  })
}

/** Returns the time between the upcoming writes of each feed whose value does not move. Its lowest cost follows from that. */
export function quietIntervalsOf(content: BundleContent, catalogue: Catalogue, nowMs: number): ByWrite {
  const times = planRunTimes(content.plan.steps, catalogue)
  const intervals = new Set(times ? intervalsAfter(times.next, nowMs) : [])
  if (intervals.size === 0) return () => null
  const runMs = Math.max(...intervals)
  const [gapOf, landings] = [withHeartbeats(content, catalogue, () => runMs), landingTimesOf(content, catalogue)]
  return (settle) => {
    const [gapMs, landingMs] = [gapOf(settle), landings.get(settle)]
    if (gapMs === null || landingMs === undefined || intervals.size > 1) return gapMs
    return Math.max(1, Math.floor((gapMs - landingMs) / runMs)) * runMs
  }
}

/**
 * Returns the due time, after `afterMs`, by which a heartbeat that expires at `expiresMs` requires a write: the last one up to then if the
 * heartbeat is an upper limit, and otherwise the first one after it.
 */
export const heartbeatDueMs = (next: NextDue, afterMs: number, expiresMs: number, isUpperLimit = false): number | null =>
  (isUpperLimit ? lastDueBetween(next, afterMs, expiresMs) : null) ?? next(Math.max(afterMs, expiresMs))

/** Turns the time between two runs into that between two writes. Unless a heartbeat is an upper limit, the wait for a run adds to it. */
function withHeartbeats(content: BundleContent, catalogue: Catalogue, runGapOf: (settle: string) => number | undefined): ByWrite {
  const [skips, landings] = [writeSkipsOf(content, catalogue), landingTimesOf(content, catalogue)]
  return (settle) => {
    const skipMs = skips.get(settle)
    const runGapMs = skipMs === undefined ? undefined : runGapOf(settle)
    if (skipMs === undefined || runGapMs === undefined) return null
    return landings.has(settle) ? Math.max(skipMs, runGapMs) : skipMs + runGapMs
  }
}

const schedules = new Map<string, { next: NextDue; fromMs: number; gaps: ReturnType<typeof runGapsOf>; closures: Map<string, number> }>()

/** Searching a year takes thousands of due times, so bundles with the same trigger share the result for a day. */
function scheduleOf({ plan: { steps } }: BundleContent, catalogue: Catalogue, nowMs: number) {
  const [times, trigger] = [planRunTimes(steps, catalogue), steps.find(({ part }) => part === 'trigger')]
  if (!times || !trigger) return undefined
  const fromMs = nowMs - (nowMs % DAY_MS)
  const key = JSON.stringify([trigger.brick, trigger.version, trigger.config, fromMs])
  return cached(schedules, key, () => ({ next: times.next, fromMs, gaps: runGapsOf(times, fromMs), closures: new Map<string, number>() }))
}

/** Identifies opening hours by their content. A part that several branches share is written only once. */
function keyOf(schedule: Schedule, seen: Schedule[] = []): string {
  if (seen.includes(schedule)) return `#${seen.indexOf(schedule)}`
  seen.push(schedule)
  if ('of' in schedule) return `${schedule.min}(${schedule.of.map((part) => keyOf(part, seen)).join()})`
  return JSON.stringify([schedule.timeZone, schedule.week, [...schedule.holidays]])
}

const MAX_CACHED = 256

function cached<Value>(cache: Map<string, Value>, key: string, compute: () => Value): Value {
  const value = cache.get(key) ?? compute()
  if (cache.size >= MAX_CACHED) cache.clear()
  cache.set(key, value)
  return value
}
