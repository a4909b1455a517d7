import type { HealthState, LastOutcome } from '../record/statuses'

/** A health state for people. It divides `healthy`, which to a program only means that nothing is known to be broken or overdue. */
export type ShownHealth = HealthState | 'waiting' | 'upgraded' | 'degraded' | 'last_run_failed'

/** What each outcome of the last run makes of the state `healthy`. */
export const HEALTH_BY_OUTCOME = { none: 'waiting', failed: 'last_run_failed', succeeded: 'healthy' } as const

interface Health {
  state: HealthState
  lostSources?: readonly unknown[] | undefined
  lastOutcome?: LastOutcome | undefined
  isUpgradeUntested?: boolean | undefined
}

/**
 * Returns the health to display. It is `healthy` only after a success of the newest version, and never while the last run has failed or a
 * source is lost. An older server sends only `state`.
 * @example shownHealthOf({ state: 'healthy', lastOutcome: 'none' }) // 'waiting'
 */
export function shownHealthOf({ state, lostSources, lastOutcome, isUpgradeUntested }: Health): ShownHealth {
  if (state !== 'healthy' || !lastOutcome) return state
  if (lostSources?.length && lastOutcome !== 'failed') return 'degraded'
  return lastOutcome === 'succeeded' && isUpgradeUntested ? 'upgraded' : HEALTH_BY_OUTCOME[lastOutcome]
}
