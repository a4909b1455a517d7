import type { BundleContent } from '../../workflow/bundle/bundle'
import type { Catalogue } from '../../workflow/compile/resolve'
import { type Trigger, triggerOf } from './due'
import { writeSkipsOf } from './write-skip'

/** How many due times are sampled: two months of a daily schedule. */
const SAMPLED_DUE_TIMES = 60

/**
 * Returns a function that gives the longest time between two writes of a feed while nothing fails, ms: the heartbeat plus one interval of
 * the schedule. It gives null if writes depend on the data, or on an outside trigger.
 */
export function writeGapsOf(content: BundleContent, catalogue: Catalogue, nowMs: number): (settle: string) => number | null {
  const trigger = triggerOf(content, catalogue)
  const intervalMs = trigger && longestInterval(trigger, nowMs)
  const skips = writeSkipsOf(content, catalogue)
  return (settle) => {
    const skipMs = skips.get(settle)
    return intervalMs === null || skipMs === undefined ? null : skipMs + intervalMs
  }
}

/** Returns the longest interval between two due times, or null if no schedule starts the runs. */
function longestInterval(trigger: Trigger, nowMs: number): number | null {
  const intervals = trigger.wake ? [] : sampleIntervals(trigger, nowMs)
  return intervals.length > 0 ? Math.max(...intervals) : null
}

/** Returns the intervals between a trigger’s next due times, in ms. For a polling trigger, those are the times of its checks. */
export function sampleIntervals({ next }: Pick<Trigger, 'next'>, nowMs: number): number[] {
  const intervals: number[] = []
  for (let before = next(nowMs); before !== null && intervals.length < SAMPLED_DUE_TIMES; ) {
    const after: number | null = next(before)
    if (after !== null) intervals.push(after - before)
    before = after
  }
  return intervals
}
