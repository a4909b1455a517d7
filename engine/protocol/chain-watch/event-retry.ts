// An event for which no report was signed is retried in a new run, because a member observes each run only once. That run has the same
// input, and carries the owner’s `retry` act for the trigger’s slot. Members answer each event in only one run, whatever its key.

import type { OwnerAct, RetryAct } from '../deploy/act'

/** The slot that names a run’s trigger in an open item and in a `retry` act. */
export const TRIGGER_SLOT = -1

/** The max age of an event that is retried, in days. It is below `MIN_DELETE_DAYS`, so members still know whether they have signed it. */
export const EVENT_RETRY_DAYS = 7
export const MAX_EVENT_RETRY_AGE_MS = EVENT_RETRY_DAYS * 86_400_000

export const ARCHIVE_REMEDY = `Add an archive node on the Chains page, or have the deployment’s operators add one to their nodes. Then retry the open item, within ${EVENT_RETRY_DAYS} days of the event. It runs after the events that followed it.`

/** What an owner does about an event whose retry is refused. */
export const BY_HAND_REMEDY = 'If its work is still missing, do it another way. Then dismiss the item.'

const SUFFIX = /:retry([1-9]\d{0,8})$/

/** Whether an act retries an event. */
export const retriesEvent = (act: OwnerAct | undefined): act is RetryAct & { slot: typeof TRIGGER_SLOT } =>
  act?.action === 'retry' && act.slot === TRIGGER_SLOT && act.paydayMs === undefined

/** Returns the trigger key of an event’s first run. */
export const firstAttemptKey = (key: string): string => key.replace(SUFFIX, '')

/** Returns the part of a trigger key that all runs of an event share, including its retries and the run that an upgrade has queued again. */
export const eventKeyOf = (key: string): string => firstAttemptKey(key).replace(/:v\d+$/, '')

const attemptOf = (key: string): number => Number(SUFFIX.exec(key)?.[1] ?? 0)

function shiftAttempt(key: string, by: number): string {
  const attempt = attemptOf(key) + by
  return attempt === 0 ? firstAttemptKey(key) : `${firstAttemptKey(key)}:retry${attempt}`
}

/** Returns the trigger key of the run that retries the run with `key`. */
export const nextAttemptKey = (key: string): string => shiftAttempt(key, 1)

/** Returns the trigger key of the run that the run with `key` retries, or undefined if it retries none. */
export const previousAttemptKey = (key: string): string | undefined => (SUFFIX.test(key) ? shiftAttempt(key, -1) : undefined)

/** Returns the trigger keys of an event’s runs, from its first one to `ahead` retries after the run with `key`. */
export const attemptKeys = (key: string, ahead: number): string[] =>
  Array.from({ length: attemptOf(key) + ahead + 1 }, (_, attempt) => shiftAttempt(firstAttemptKey(key), attempt))

/** Returns the key of the open item for pruned blocks that are still to be searched. */
export const prunedGapKey = (first: number, last: number): string => `pruned/${first}/${last}`
