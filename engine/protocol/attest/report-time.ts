// A feed shows the time in its report, and ignores a report that is not later than its last one. So the report of a message that has waited
// carries about the time at which the message was sent, and reports are in the order of their messages.

import { readSighting, type Value } from '../../../bricks/kit'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import type { Trigger } from '../schedule/due'

/** Whether a step reads a chain as of the trigger’s time, so that its result does not depend on when the run starts. */
export function isReadAtTrigger(
  { brick, version, config, inputs }: BundleStep,
  steps: readonly BundleStep[],
  catalogue: Catalogue,
): boolean {
  const hasOtherTime = inputs.at !== undefined && steps.some(({ id, part }) => id === inputs.at?.node && part !== 'trigger')
  return !hasOtherTime && (findBrick(catalogue, brick, version)?.source?.readsAtTrigger?.(config) ?? false)
}

/** Returns when a run’s message was sent or its block was made, in Unix ms. A clock that is ahead cannot put that after its arrival. */
export function sentMsOf(
  { delivery, watch }: Pick<Trigger, 'delivery' | 'watch'>,
  { input, dueMs }: { input: Value; dueMs: number },
): number {
  return Math.min(dueMs, watch ? readSighting(watch.kind, input).block.timeMs : (delivery?.sentMs(input) ?? dueMs))
}

/** The report times of the messages that were sent just before and just after another, as far as they have been signed. */
export interface NeighbourTimes {
  beforeMs: number | null
  afterMs: number | null
}

/**
 * Returns the latest time that a message’s report may carry. A run that starts within `slackMs` is not affected. A message that arrives after
 * a newer one gets an earlier time than that one, so the feed ignores it.
 * @example latestReportMs(1_000, 3_000, { beforeMs: 900, afterMs: null }) // => 4_000
 */
export function latestReportMs(sentMs: number, slackMs: number, { beforeMs, afterMs }: NeighbourTimes): number {
  const earliestMs = beforeMs === null ? sentMs : Math.max(sentMs, beforeMs + 1)
  return afterMs === null ? Math.max(sentMs + slackMs, earliestMs) : Math.min(earliestMs, afterMs - 1)
}
