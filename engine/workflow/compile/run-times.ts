import type { Brick } from '../../../bricks/kit'
import type { Zone } from '../../../bricks/kit/standards/time-zones/periods'

/** Returns the first due time after `afterMs`, or null if there is none. */
export type NextDue = (afterMs: number) => number | null

/** When a schedule starts runs, without a deployment’s jitter. */
export interface RunTimes {
  next: NextDue
  periodMs: number | undefined
  zone(): Zone | undefined
}

/** An arbitrary fixed time from which a schedule is sampled, because the compiler has no clock. */
export const SAMPLE_FROM_MS = Date.UTC(2026, 0, 1)
/** How many due times are sampled: two months of a daily schedule. */
export const SAMPLED_DUE_TIMES = 60
/** Holidays and clock changes repeat within this time. */
export const YEAR_MS = 372 * 86_400_000

/** Returns undefined for a trigger that polls, because its due times are only checks. */
export function runTimesOf({ trigger }: Brick, config: unknown): RunTimes | undefined {
  if (!trigger || trigger.wake) return undefined
  return { next: (afterMs) => trigger.next(config, afterMs), periodMs: trigger.periodMs?.(config), zone: () => trigger.zone?.(config) }
}

/** Returns the last due time after `afterMs` and up to `untilMs`, or null. A schedule only looks ahead, so this is a galloping search. */
export function lastDueBetween(next: NextDue, afterMs: number, untilMs: number): number | null {
  let foundMs: number | null = null
  for (let lowMs = afterMs, highMs = untilMs, stepMs = 60_000; lowMs < highMs; stepMs *= 4) {
    const probeMs = Math.max(highMs - stepMs, Math.floor((lowMs + highMs) / 2))
    const dueMs = next(probeMs)
    if (dueMs === null || dueMs > highMs) highMs = probeMs
    else if ((next(dueMs) ?? Number.POSITIVE_INFINITY) > highMs) return dueMs
    else foundMs = lowMs = dueMs
  }
  return foundMs
}

/** Returns up to `count` consecutive intervals, from the first due time after `fromMs`. */
export function intervalsAfter(next: NextDue, fromMs: number, count = SAMPLED_DUE_TIMES): number[] {
  const intervals: number[] = []
  for (let before = next(fromMs); before !== null && intervals.length < count; ) {
    const after: number | null = next(before)
    if (after !== null) intervals.push(after - before)
    before = after
  }
  return intervals
}

/** Returns the consecutive intervals at each clock change of a year. They can be shorter or longer than all others. */
export function intervalsAtClockChanges({ next, zone: zoneOf }: RunTimes, fromMs: number): number[][] {
  const zone = zoneOf()
  if (!zone) return []
  const samples: number[][] = []
  for (let changeMs = zone(fromMs).untilMs; changeMs < fromMs + YEAR_MS; changeMs = zone(changeMs).untilMs)
    samples.push(intervalsAfter(next, (lastDueBetween(next, changeMs - YEAR_MS, changeMs - 1) ?? changeMs) - 1, 3))
  return samples
}

/** Whether `count` consecutive intervals ever take less than `spanMs`. Undefined if the trigger has no repeating schedule. */
export function hasRunsWithin(times: RunTimes, spanMs: number, count = 1): boolean | undefined {
  const fits = (intervals: number[]) =>
    intervals.some((_, at) => at + count <= intervals.length && intervals.slice(at, at + count).reduce((sum, ms) => sum + ms) < spanMs)
  const first = intervalsAfter(times.next, SAMPLE_FROM_MS, count)
  if (first.length === 0) return undefined
  return fits(first) || fits(intervalsAfter(times.next, SAMPLE_FROM_MS)) || intervalsAtClockChanges(times, SAMPLE_FROM_MS).some(fits)
}
