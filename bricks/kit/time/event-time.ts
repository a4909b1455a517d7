import * as z from 'zod'
import { type SightedBlock, type Sighting, sightingSchema } from '../chains/chain-watch'
import type { Value } from '../types/values'
import { scheduledInput } from './scheduled-time'

/** Parses a chain trigger’s input. The `block` key is checked first, because most inputs are not sightings and a failed parse is slow. */
const sightingIn = (trigger: Value): Sighting | undefined =>
  typeof trigger === 'object' && trigger !== null && 'block' in trigger ? sightingSchema.safeParse(trigger).data : undefined

/** Returns the block in which a chain trigger fired, or undefined for the input of any other trigger. */
export const triggerBlockOf = (trigger: Value): SightedBlock | undefined => sightingIn(trigger)?.block

/**
 * The clock of stateful bricks, in Unix ms: the block’s time behind a chain trigger, and the run’s time otherwise. Runs are a poor clock
 * for a chain, because the events of one transaction run seconds apart, and hours of events are caught up within minutes.
 *
 * @example
 * eventTimeMs({ trigger: { scheduledAtMs: 60_000 }, nowMs: 60_250 }) // => 60_250
 */
export const eventTimeMs = ({ trigger, nowMs }: { trigger: Value; nowMs: number }): number => triggerBlockOf(trigger)?.timeMs ?? nowMs

/**
 * How a stateful brick’s input relates to the runs.
 * - `every-change`: each change starts a run, so the value is known to be constant between two runs.
 * - `periodic`: the value is sampled at regular intervals, so a long interval means that runs were missed.
 * - `irregular`: the value is sampled whenever a run happens to start.
 */
export type Sampling = 'every-change' | 'periodic' | 'irregular'

/**
 * Classifies a stateful brick’s input by the trigger. A brick that runs alone has no trigger, and is treated as if it were on a schedule.
 *
 * @example
 * samplingOf({ trigger: { scheduledAtMs: 60_000 } }) // => 'periodic'
 */
export function samplingOf({ trigger, offChain }: { trigger: Value; offChain?: boolean | undefined }): Sampling {
  const kind = sightingIn(trigger)?.kind
  if ((kind === 'event' || kind === 'substrate-event') && !offChain) return 'every-change'
  return kind === 'block' || trigger === null || scheduledInput.safeParse(trigger).success ? 'periodic' : 'irregular'
}

const timedInput = z.union([
  scheduledInput.transform(({ scheduledAtMs }) => scheduledAtMs),
  z.object({ pressedAtMs: z.int() }).transform(({ pressedAtMs }) => pressedAtMs),
  z.object({ wokenAtMs: z.int() }).transform(({ wokenAtMs }) => wokenAtMs),
  // A webhook’s timestamp is in Unix seconds or milliseconds, as its sender wrote it.
  z.object({ timestamp: z.string().regex(/^\d{10}$/) }).transform(({ timestamp }) => Number(timestamp) * 1000),
  z.object({ timestamp: z.string().regex(/^\d{13}$/) }).transform(({ timestamp }) => Number(timestamp)),
])

/**
 * Returns the time that a trigger outputs for this input, in Unix ms. Unlike a worker’s clock, it is the same for every worker.
 *
 * @example
 * triggerTimeMs({ scheduledAtMs: 60_000 }) // => 60_000
 */
export const triggerTimeMs = (trigger: Value): number | undefined => triggerBlockOf(trigger)?.timeMs ?? timedInput.safeParse(trigger).data
