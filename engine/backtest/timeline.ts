import type { Coverage, Span } from './coverage'
import { DAY_MS } from './history/period'
import type { PastRuns } from './runs'
import type { Subject } from './subject'

const WEEK_MS = 7 * DAY_MS
const YEAR_WEEKS = 52

/** The max number of due times that are counted after the period. A run every 10 seconds for a week has 60,480. */
const MAX_EXTRA_TICKS = 65_000

/**
 * Numbers the times at which a trigger is due, and calls them ticks. Counting ticks keeps a schedule’s pauses, such as weekends, apart from
 * gaps in the history. A trigger without a schedule has evenly spaced ticks, about one for each row.
 */
export interface Timeline {
  period: Span
  ticks: number
  /** The mean time between two ticks. */
  tickMs: number
  /** The first missed tick of each gap, and the tick after it. No write falls into a gap, but one may happen at its end. */
  gaps: { from: number; to: number }[]
  /** The longest time between two ticks. */
  longestPauseMs: number
  /** Returns the first tick at or after a time. Ticks continue after the period at their mean distance. */
  tickAt(timeMs: number): number
  /** Returns the time of a tick, but no time after the period. */
  timeOf(tick: number): number
}

export function timelineOf({ trigger }: Subject, coverage: Coverage, { duesMs, checked, unknown }: PastRuns): Timeline {
  const ticks = duesMs ? scheduledTicks(coverage, duesMs, meanTickMs(trigger, coverage, duesMs.length)) : evenTicks(coverage, checked)
  const gaps = unknown.map(({ fromMs, toMs }) => ({ from: ticks.tickAt(fromMs), to: ticks.tickAt(toMs) }))
  return { period: coverage, gaps, ...ticks }
}

type Ticks = Omit<Timeline, 'period' | 'gaps'>

function evenTicks({ fromMs, toMs, gaps }: Coverage, rows: number): Ticks {
  const tickMs = gaps.reduce((ms, gap) => ms - (gap.toMs - gap.fromMs), toMs - fromMs) / rows
  const tickAt = (timeMs: number) => (timeMs - fromMs) / tickMs
  return { ticks: tickAt(toMs), tickMs, longestPauseMs: 0, tickAt, timeOf: (tick) => Math.min(toMs, fromMs + tick * tickMs) }
}

/**
 * Measures whole weeks, so that a history of one Monday does not make a weekday schedule seem to run every day. A schedule whose weeks
 * differ, such as one for a month’s first days, is measured for up to a year.
 */
function meanTickMs({ next }: Subject['trigger'], { fromMs, toMs }: Span, ticks: number): number {
  const minWeeks = repeatsWeekly(next, fromMs) ? 1 : YEAR_WEEKS
  let [count, dueMs] = [ticks, next(toMs - 1)]
  let meanMs: number | undefined
  for (let weeks = Math.ceil((toMs - fromMs) / WEEK_MS); ; weeks++) {
    for (; dueMs !== null && dueMs < fromMs + weeks * WEEK_MS; dueMs = next(dueMs))
      if (count++ - ticks === MAX_EXTRA_TICKS) return meanMs ?? (dueMs - fromMs) / (count - 1)
    meanMs = (weeks * WEEK_MS) / count
    if (weeks >= minWeeks) return meanMs
  }
}

/** Compares the wait for each day’s first run with that of the same weekday in the first week. */
function repeatsWeekly(next: Subject['trigger']['next'], fromMs: number): boolean {
  const waitOn = (day: number) => (next(fromMs + day * DAY_MS) ?? Number.NaN) - day * DAY_MS
  for (let day = 7; day < 7 * YEAR_WEEKS; day++) if (waitOn(day) !== waitOn(day % 7)) return false
  return true
}

function scheduledTicks({ toMs }: Span, duesMs: readonly number[], tickMs: number): Ticks {
  const ticks = duesMs.length
  const timeOf = (tick: number) => duesMs[tick] ?? toMs
  function tickAt(timeMs: number): number {
    if (timeMs >= toMs) return ticks + (timeMs - toMs) / tickMs
    // Most schedules are even, which saves the binary search.
    const guess = Math.round((timeMs - timeOf(0)) / tickMs)
    if (duesMs[guess] === timeMs) return guess
    let [low, high] = [0, ticks]
    while (low < high) {
      const middle = (low + high) >>> 1
      if (timeOf(middle) < timeMs) low = middle + 1
      else high = middle
    }
    return low
  }
  const longestPauseMs = duesMs.reduce((longest, dueMs, tick) => Math.max(longest, timeOf(tick + 1) - dueMs), 0)
  return { ticks, tickMs, longestPauseMs, tickAt, timeOf }
}
