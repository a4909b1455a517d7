// A source can correct or cancel a payment after its report has failed, so a retry must not sign that report again. It is a rereading
// instead: a manual run in every respect, except that it carries the owner’s `retry` act. The Safe module pays each id once, so the old
// report need not have expired.

import type { BundleContent } from '../../workflow/bundle/bundle'
import { mayRepeatWork } from '../../workflow/compile/payment-id'
import type { Catalogue } from '../../workflow/compile/resolve'
import { TRIGGER_SLOT } from '../chain-watch/event-retry'
import type { SignedAct } from '../deploy/act'
import { actKey, type Trigger } from '../schedule/due'

/** Whether a run reads its sources again in place of a failed report. */
export function isRereading({ triggerKey, act: signed }: { triggerKey: string; act: Pick<SignedAct, 'act'> | null }): boolean {
  const act = signed?.act
  return act?.action === 'retry' && act.slot !== TRIGGER_SLOT && act.paydayMs === undefined && triggerKey === actKey(act.nonce)
}

/** Why a `retry` act cannot start a run of a workflow. */
export type RereadingObstacle = 'no_manual_runs' | 'needs_values' | 'repeats_work'

/**
 * Returns why a workflow allows no rereading, or undefined if it does. The act does not say that it starts a whole run, and a coordinator
 * could present any call’s retry as one. So members accept it only where an extra run can repeat nothing.
 */
export function findRereadingObstacle(trigger: Trigger, content: BundleContent, catalogue: Catalogue): RereadingObstacle | undefined {
  const paysFromSafe = content.settlements.some(({ account }) => account)
  if (!paysFromSafe || trigger.watch || trigger.delivery || trigger.scheduledOnly) return 'no_manual_runs'
  if (trigger.form) return 'needs_values'
  return mayRepeatWork(content, catalogue) ? 'repeats_work' : undefined
}

/** What members and the verifier say of a rereading that has an obstacle. */
export const REREADING_REFUSED = 'The owner asked to retry one call, which does not allow a whole run of this workflow.'
