import { nextOnGrid, type Value } from '../../../bricks/kit'
import type { Availability } from '../../../bricks/kit/definition/source'
import { lastOpening, nextOpenRun } from '../../../bricks/kit/hours/schedule'
import { scheduledTimeMs } from '../../../bricks/kit/time/scheduled-time'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import { type NextDue, runTimesOf } from '../../workflow/compile/run-times'
import { availabilityOf } from './availability'
import { cachePerPlan } from './per-plan'

/** The scheduler staggers runs by up to this long. A longer delay comes from an outage, and does not recur. */
const MAX_RECURRING_DELAY_MS = 60_000
/** Covers delayed quotes. A longer warm-up comes from a generous max age, and says nothing about when the source updates. */
const MAX_WARM_UP_MS = 3_600_000

/** Returns when a plan’s schedule starts runs. */
export const planRunTimes = cachePerPlan((steps, catalogue) => {
  const step = steps.find(({ part }) => part === 'trigger')
  const brick = step && findBrick(catalogue, step.brick, step.version)
  return step && brick && runTimesOf(brick, step.config)
})

/** Computes `nextRunMs` of a step’s execute context. */
export type NextRunClock = (trigger: Value, nowMs: number) => number | undefined

/**
 * Predicts when a step next runs with a value. It uses only the bundle, the trigger’s input and the agreed time, so members, replays and
 * backtests get the same time. Bricks decide by it, so a change needs a migration of each brick that uses it.
 */
export function nextRunClockOf(id: string, plan: readonly BundleStep[], catalogue: Catalogue): NextRunClock {
  const times = planRunTimes(plan, catalogue)
  const availability = availabilityOf(id, plan, catalogue)
  return (trigger, nowMs) => {
    const dueMs = times && scheduledTimeMs(trigger)
    if (!times || dueMs === undefined) return undefined
    const { periodMs } = times
    // A fixed period counts from this run’s due time, which includes the deployment’s jitter.
    const next: NextDue = periodMs ? (afterMs) => nextOnGrid({ everyMs: periodMs, anchorMs: dueMs, offsetMs: 0 }, afterMs) : times.next
    const delayMs = Math.min(Math.max(0, nowMs - dueMs), MAX_RECURRING_DELAY_MS)
    const nextMs = nextRunWithValue(next, availability, Math.max(dueMs, nowMs - delayMs))
    return nextMs === null ? undefined : nextMs + delayMs
  }
}

/** Returns the first due time after `afterMs` at which the sources should have a value: they are open, and have had time to update. */
export function nextRunWithValue(next: NextDue, availability: Availability | undefined, afterMs: number): number | null {
  if (!availability) return next(afterMs)
  const { schedule, warmUpMs } = availability
  const runMs = nextOpenRun(schedule, next, afterMs + 1)
  if (runMs === undefined) return null
  const openedMs = lastOpening(schedule, runMs, afterMs)
  return openedMs === undefined ? runMs : (nextOpenRun(schedule, next, openedMs + Math.min(warmUpMs, MAX_WARM_UP_MS)) ?? runMs)
}
