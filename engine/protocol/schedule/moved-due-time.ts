import type { Trigger } from './due'

const HOUR_MS = 3_600_000
/** The amounts by which new time zone rules move clocks, nearest first. */
const SHIFTS_MS = [0.5, 1, 2, 3].map((hours) => hours * HOUR_MS)

/** Returns the time that today’s time zone rules give to a due time that was stored at `lastMs`, possibly under other rules. */
export function movedDueTime(trigger: Pick<Trigger, 'next'>, { lastMs, nextMs }: { lastMs: number; nextMs: number }, nowMs: number) {
  const isDue = (atMs: number) => trigger.next(atMs - 1) === atMs
  // If both directions fit, the earlier time is taken, unless it can be the last run moved by the same amount.
  const shiftedBy = (shiftMs: number) =>
    nextMs - 2 * shiftMs > lastMs ? [nextMs - shiftMs, nextMs + shiftMs] : [nextMs + shiftMs, nextMs - shiftMs]
  if (!isDue(nextMs)) return SHIFTS_MS.flatMap(shiftedBy).find(isDue) ?? trigger.next(nextMs)
  // The stored time can also have become that of the following run, as with runs at 9:00 and 10:00.
  const earlierMs = nextMs - HOUR_MS
  return earlierMs > Math.max(lastMs, nowMs) && isDue(earlierMs) ? earlierMs : nextMs
}
