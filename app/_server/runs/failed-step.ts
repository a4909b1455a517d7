import type { Run } from '@/app/_schemas'
import type { BundleContent } from '@/engine/core'
import { SLOTS_PER_STEP } from '../queries/feed-write'

interface Failure {
  reason: string
  /** The slots of the reports that were not delivered. */
  slots: readonly number[]
  effects: readonly Pick<Run['effects'][number], 'step' | 'status'>[]
}

interface Steps {
  plan: { steps: readonly { id: string }[] }
  settlements: readonly Pick<BundleContent['settlements'][number], 'node' | 'slot'>[]
}

/**
 * Matches the step that a reason blames, as in `select: Nothing matches “price”.` or `bound failed: …`. It parses a run’s stored reason,
 * in the forms that earlier releases have stored too.
 */
const NAMED_STEP = /(?:^|\. )([\w-]+)(?: failed)?: /g

/** Returns the step at which a run went wrong. It needs only what pruning keeps, and also finds failures that a replay does not repeat. */
export function failedStepOf({ plan, settlements }: Steps, { reason, slots, effects }: Failure): string | undefined {
  const named = [...reason.matchAll(NAMED_STEP)].map(([, id]) => id).find((id) => plan.steps.some((step) => step.id === id))
  const undelivered = settlements.find((point) => slots.some((slot) => Math.floor(slot / SLOTS_PER_STEP) === point.slot))
  return effects.find(({ status }) => status === 'failed')?.step ?? undelivered?.node ?? named
}
