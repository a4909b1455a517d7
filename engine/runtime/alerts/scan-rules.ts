import { isSafeWatchSubject } from '../../protocol/health/safe-watch'
import { ALL_CHECKS, PAGE_CHECKS } from '../health/checks'
import type { incidentsOf } from './incidents-of'

type Scope = 'quick' | 'full'
type Findings = Parameters<typeof incidentsOf>[1]

/** Returns the checks that a scan runs. A process that is no engine runs none. */
export function checksOfScan(scope: Scope, isEngineUp: boolean) {
  if (!isEngineUp) return []
  return scope === 'quick' ? PAGE_CHECKS : ALL_CHECKS
}

/** Whether a state of health is that of a deployment which does not run. Its history then has no open incident. */
export const isStopped = (state: string): boolean => state === 'paused' || state === 'closed'

/** Whether a subject has an alert in this state of health. Only the watch of its Safes goes on while a deployment is paused or closed. */
export const isAlerted = (state: string, { subject }: { subject: string }): boolean => !isStopped(state) || isSafeWatchSubject(subject)

/** A quick scan can follow a restart at once, so it leaves the alerts for delays and missing operators to the next full scan. */
export function findingsOfScan(scope: Scope, findings: Findings): Findings {
  if (scope === 'full') return findings
  return findings.map((one) => (one.runs || one.cause === 'open_items' ? one : { ...one, alertMs: Number.POSITIVE_INFINITY }))
}

/** Whether an incident belongs in a deployment’s history. Advice does not. */
export const isRecorded = ({ finding, streak }: ReturnType<typeof incidentsOf>[number]): boolean =>
  Boolean(streak) || finding?.level !== 'advice'
