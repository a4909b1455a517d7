import type { HealthState, LastOutcome } from '../record/statuses'
import type { Level } from './findings/causes'

/** A health state for people. It divides `healthy`, which to a program only means that nothing is known to be broken or overdue. */
export type ShownHealth = HealthState | 'waiting' | 'upgraded' | 'degraded' | 'last_run_failed'

/** What each outcome of the last run makes of the state `healthy`. */
export const HEALTH_BY_OUTCOME = { none: 'waiting', failed: 'last_run_failed', succeeded: 'healthy' } as const

interface Health {
  state: HealthState
  findings?: readonly { level: Level }[] | undefined
  lastOutcome?: LastOutcome | undefined
  isUpgradeUntested?: boolean | undefined
}

/** Whether a deployment works, but needs attention. */
export const isDegraded = ({ state, findings = [] }: Health): boolean =>
  state === 'healthy' && findings.some(({ level }) => level === 'degraded')

/**
 * Returns the health to display. It is `healthy` only after a success of the newest version, and never while the last run has failed or
 * the deployment is degraded.
 * @example shownHealthOf({ state: 'healthy', lastOutcome: 'none' }) // 'waiting'
 */
export function shownHealthOf(health: Health): ShownHealth {
  const { state, lastOutcome, isUpgradeUntested } = health
  if (state !== 'healthy' || !lastOutcome) return state
  if (isDegraded(health) && lastOutcome !== 'failed') return 'degraded'
  return lastOutcome === 'succeeded' && isUpgradeUntested ? 'upgraded' : HEALTH_BY_OUTCOME[lastOutcome]
}
