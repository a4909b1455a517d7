import * as z from 'zod'
import { runEndSchema } from './statuses'

/**
 * What started a run, as the SQL function `classify_run` decides it. `lost_work` is created as `skipped`, to record work that got no run.
 * The kind is not signed, so members and the verifier derive what they need from the trigger key and the act.
 */
export const runKindSchema = z.enum([
  'schedule',
  'manual',
  'form',
  'range_release',
  'message',
  'event',
  'block',
  'call_retry',
  'event_retry',
  'lost_work',
])
export type RunKind = z.output<typeof runKindSchema>

interface RunTraits {
  /** Whether the run has a place in its deployment’s queue, where it waits through an outage, a pause or an upgrade. */
  isQueued: boolean
  /** Whether the run has an input that no later run brings again, so that its lost work is an open item. */
  hasOwnInput: boolean
  /** Whether the run waits for its owner if the state that it reads is pruned. */
  canPark: boolean
}

export const RUN_KINDS: Record<RunKind, RunTraits> = {
  schedule: { isQueued: false, hasOwnInput: false, canPark: false },
  manual: { isQueued: false, hasOwnInput: false, canPark: false },
  form: { isQueued: false, hasOwnInput: true, canPark: false },
  range_release: { isQueued: false, hasOwnInput: false, canPark: false },
  message: { isQueued: true, hasOwnInput: true, canPark: false },
  event: { isQueued: true, hasOwnInput: true, canPark: true },
  block: { isQueued: true, hasOwnInput: true, canPark: false },
  call_retry: { isQueued: true, hasOwnInput: true, canPark: false },
  event_retry: { isQueued: true, hasOwnInput: true, canPark: false },
  lost_work: { isQueued: false, hasOwnInput: false, canPark: false },
}

/** Whether a run is an attempt at a chain event, a request or a threshold crossing, which its owner may retry. */
export const isEventRun = ({ kind }: { kind: RunKind }): boolean => kind === 'event' || kind === 'event_retry'

/**
 * A run’s status with what it waits for. The constraint `run_state_check` allows the same pairs.
 * - `precondition`: it is postponed, for example until a chain responds or its deployment is resumed.
 * - `owner`: it is parked until its event is retried or dismissed.
 * - `relayer`: a report cannot be sent or mined for now.
 * - `write_result`, `effect_attempt`, `effect_retry`: only effects are left, so it has stored its state and blocks no later run. They wait
 *   for a write’s result, for their first attempt, or for another one.
 */
export const runStateSchema = z.discriminatedUnion('status', [
  z.object({ status: z.literal('due'), waitsFor: z.enum(['precondition']).nullable() }),
  z.object({ status: z.literal('observing'), waitsFor: z.enum(['precondition', 'owner']).nullable() }),
  z.object({ status: z.literal('attesting'), waitsFor: z.null() }),
  z.object({ status: z.literal('settling'), waitsFor: z.enum(['relayer', 'write_result', 'effect_attempt', 'effect_retry']).nullable() }),
  z.object({ status: runEndSchema, waitsFor: z.null() }),
])
export type RunState = z.output<typeof runStateSchema>

/** Whether a settling run has no report left to send or to follow. In SQL it is `has_only_effects_left`. */
export const hasOnlyEffectsLeft = ({ waitsFor }: Pick<RunState, 'waitsFor'>): boolean =>
  waitsFor === 'write_result' || waitsFor === 'effect_attempt' || waitsFor === 'effect_retry'
