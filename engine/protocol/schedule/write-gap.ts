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
function longestInterval({ next, wake }: Trigger, nowMs: number): number | null {
  let before = wake ? null : next(nowMs)
  let longest: number | null = null
  for (let sampleCount = 0; sampleCount < SAMPLED_DUE_TIMES && before !== null; sampleCount++) {
    const after: number | null = next(before)
    if (after === null) break
    longest = Math.max(after - before, longest ?? 0)
    before = after
  }
  return longest
}
