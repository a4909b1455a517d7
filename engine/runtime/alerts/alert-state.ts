import type { AlertRecord } from '../../adapters/prisma/store'
import type { Incident } from '../../interfaces'
import { EFFECT_RETRY_WINDOW_MS } from '../../protocol/record/effect-limits'
import { nextAttemptMs, type RetrySchedule } from '../async/retry-schedule'

/** The minimum time before an incident that recurs is reported again. It keeps a flapping source from flooding the owner with messages. */
export const ALERT_COOLDOWN_MS = 3_600_000
/** The message about an open incident is retried for as long as the incident lasts. */
const OPEN_RETRIES: RetrySchedule = { firstBackoffMs: 60_000, maxBackoffMs: ALERT_COOLDOWN_MS, maxRetryAfterMs: EFFECT_RETRY_WINDOW_MS }
/** An “incident resolved” message is given up after about a day. */
export const RESOLVED_RETRIES = { ...OPEN_RETRIES, maxTries: 24 } satisfies RetrySchedule

/**
 * The state machine of an alert. Returns the next record, given the stored one and the current incident, or null to delete the alert. The
 * states are `new` (message to be sent), `told` (message sent), `over` (resolution to be sent) and `rest` (cooldown, see `ALERT_COOLDOWN_MS`).
 */
export function nextAlertState(before: AlertRecord | undefined, incident: Incident | undefined, nowMs: number): AlertRecord | null {
  if (incident) {
    if (!before) return { ...incident, state: 'new', toldMs: null, tries: 0, nextMs: nowMs, problem: null }
    // If the incident returns before its resolution was sent, the alert goes back to `told` and no message is needed.
    if (before.state !== 'rest')
      return { ...before, ...incident, sinceMs: before.sinceMs, state: before.state === 'over' ? 'told' : before.state }
    return { ...before, ...incident, state: 'new', tries: 0, nextMs: Math.max(nowMs, (before.toldMs ?? 0) + ALERT_COOLDOWN_MS) }
  }
  if (!before) return null
  if (before.state === 'told') return { ...before, state: 'over', tries: 0, nextMs: nowMs, problem: null }
  if (before.state === 'over') return before
  const isCoolingDown = before.toldMs !== null && nowMs < before.toldMs + ALERT_COOLDOWN_MS
  return isCoolingDown ? { ...before, state: 'rest', problem: null } : null
}

/** Whether a message for this alert should be sent now. */
export const isDue = ({ state, nextMs }: AlertRecord, nowMs: number): boolean => (state === 'new' || state === 'over') && nowMs >= nextMs

/** Returns the alert after its message was delivered. */
export const markAlertSent = (alert: AlertRecord, nowMs: number): AlertRecord => ({
  ...alert,
  state: alert.state === 'new' ? 'told' : 'rest',
  toldMs: nowMs,
  tries: 0,
  problem: null,
  recipients: undefined,
})

/** Returns the alert after a failed delivery, with its retry scheduled. */
export function markAlertFailed(alert: AlertRecord, problem: string, nowMs: number, retryAfterMs?: number): AlertRecord {
  const tries = alert.tries + 1
  const nextMs = nextAttemptMs(alert.state === 'over' ? RESOLVED_RETRIES : OPEN_RETRIES, { nowMs, tries, retryAfterMs })
  return nextMs === null ? { ...alert, state: 'rest', tries, problem } : { ...alert, tries, problem, nextMs }
}

/** Identifies an incident and its alert. */
export const keyOf = ({ deploymentId, subject }: Pick<Incident, 'deploymentId' | 'subject'>): string => `${deploymentId} ${subject}`
