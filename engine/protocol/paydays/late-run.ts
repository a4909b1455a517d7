// Members refuse an old scheduled run, and observe each run only once. So a missed payday is paid by a late run, which has the payday’s
// input, the key of the next attempt, and the owner’s `retry` act with `paydayMs`.

import { canonicalJson, type Value } from '../../../bricks/kit'
import { firstAttemptKey, previousAttemptKey, TRIGGER_SLOT } from '../chain-watch/event-retry'
import type { OwnerAct, RetryAct } from '../deploy/act'
import { type Hex, hashOf, runIdOf } from '../observe/witness'
import type { Trigger } from '../schedule/due'

/** The act that pays a missed payday. */
export type PaydayAct = RetryAct & { paydayMs: number }

/** Whether an act pays a missed payday. */
export const paysPayday = (act: OwnerAct | undefined): act is PaydayAct => act?.action === 'retry' && act.paydayMs !== undefined

/** The key of a payday’s open item is this prefix and its time. */
export const PAYDAY_ITEM_PREFIX = 'payday/'

/** Returns the payday that an open item’s key names, if any. */
export const paydayOfItem = (key: string | null): number | undefined =>
  key?.startsWith(PAYDAY_ITEM_PREFIX) ? Number(key.slice(PAYDAY_ITEM_PREFIX.length)) : undefined

/** What a worker’s journal binds a run to once a late run has replaced it. */
export const replacedRunBindingOf = (run: Hex): Hex => hashOf('phat.replaced-run/1', run)

/** Explains why a run is not the late run that an act asks for, or returns undefined. An upgrade may have changed the schedule since. */
export function explainInvalidLateRun(
  trigger: Trigger,
  { deployment, run: missed, slot, paydayMs }: PaydayAct,
  run: { triggerKey: string; dueMs: number; input: Value },
): string | undefined {
  if (trigger.watch || trigger.delivery || trigger.form) return 'The workflow has no schedule.'
  if (trigger.scheduledOnly === 'draws') return 'This workflow draws random numbers, so only its schedule may start a run.'
  const previousKey = previousAttemptKey(run.triggerKey)
  const isNamed = slot === TRIGGER_SLOT && previousKey !== undefined && runIdOf(deployment, previousKey) === missed
  if (!isNamed || !firstAttemptKey(run.triggerKey).endsWith(`:${paydayMs}`)) return 'The owner asked to pay another payday.'
  if (paydayMs > run.dueMs) return 'The payday has not come yet.'
  return canonicalJson(run.input) === canonicalJson(trigger.input(paydayMs)) ? undefined : 'The trigger’s input is not that of the payday.'
}
