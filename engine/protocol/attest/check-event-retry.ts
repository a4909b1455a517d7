import type { Value } from '../../../bricks/kit'
import { firstAttemptKey, previousAttemptKey } from '../chain-watch/event-retry'
import type { RetryAct } from '../deploy/act'
import { runIdOf } from '../observe/witness'
import { explainInvalidTrigger, type Trigger } from '../schedule/due'

/** Explains why a run is not the retry of the event that an act names. Returns undefined if it is. @throws {Fault} `bad_trigger`. */
export function explainInvalidEventRetry(
  trigger: Trigger,
  act: RetryAct,
  run: { triggerKey: string; dueMs: number; input: Value },
): string | undefined {
  if (!trigger.watch) return 'The workflow does not watch a chain.'
  const previousKey = previousAttemptKey(run.triggerKey)
  if (previousKey === undefined || runIdOf(act.deployment, previousKey) !== act.run) return 'The owner asked to retry another event.'
  return explainInvalidTrigger(trigger, { ...run, triggerKey: firstAttemptKey(run.triggerKey), act: null })
}
