import type { Hex } from 'viem'
import { DAY_MS } from '../../../bricks/kit/time/day'
import type { DeploymentStatus } from '../record/statuses'
import { chainSubjectOf } from './findings/finding'

/** The check that goes on while a deployment is paused or closed, because a Safe’s grants and approvals outlast that. */
export const SAFE_WATCH_CHECK = 'safe/limits'

/** Returns the subject of one kind of problem that this check finds. */
export const safeWatchSubjectOf = (kind: string, chain: string): string => chainSubjectOf(`safe ${kind}`, chain)

/** Whether a subject is that of such a problem. The check’s failure is none, or a chain’s outage would alert about every closed deployment. */
export const isSafeWatchSubject = (subject: string): boolean => subject.startsWith(chainSubjectOf('safe '))

/** The time after which Safes that had nothing left are read once more. By then a revocation is final, and all reports have expired. */
export const CONFIRM_CLEAR_MS = DAY_MS

/** Records that nothing was left of a deployment’s jobs on a chain. */
export interface ClearSafes {
  /** The `sinceMs` of the watch that found it. */
  sinceMs: number
  /** When to read again, or null if the second reading has confirmed it. */
  confirmMs: number | null
}

/** A chain on which some version of a deployment uses a Safe. */
export interface SafeWatch {
  id: Hex
  chain: string
  status: DeploymentStatus
  /** The deployment’s last change or the installation’s last restore, either of which starts the watch again. */
  sinceMs: number
  clear: ClearSafes | null
  /** Whether the check has stored a problem on this chain, which only another reading can end. */
  hasProblems: boolean
}

/** Whether the Safes must be read. */
export const isWatching = ({ sinceMs, clear, hasProblems }: SafeWatch, nowMs: number): boolean =>
  hasProblems || clear?.sinceMs !== sinceMs || (clear.confirmMs !== null && nowMs >= clear.confirmMs)

/** Returns what to store after a reading. */
export function nextClear({ sinceMs, clear }: SafeWatch, isClear: boolean, nowMs: number): ClearSafes | null {
  if (!isClear) return null
  if (clear?.sinceMs !== sinceMs) return { sinceMs, confirmMs: nowMs + CONFIRM_CLEAR_MS }
  return nowMs < (clear.confirmMs ?? 0) ? clear : { sinceMs, confirmMs: null }
}

/** The most paused and closed deployments that one scan reads. They are read side by side, so a node that hangs costs one timeout. */
export const MAX_STOPPED_READINGS = 8
const LONG_STOPPED_INTERVAL_MS = 3_600_000

/**
 * Chooses the paused and closed deployments that a scan reads, the longest unread first. One that has not changed for a day is read once an
 * hour. `readMs` has the time of each one’s last turn.
 */
export function dueStoppedOf(watches: readonly SafeWatch[], readMs: ReadonlyMap<Hex, number>, nowMs: number): Hex[] {
  const due = watches.flatMap(({ id, status, sinceMs }) => {
    const lastMs = readMs.get(id) ?? 0
    const canWait = nowMs - sinceMs >= DAY_MS && Math.abs(nowMs - lastMs) < LONG_STOPPED_INTERVAL_MS
    return status === 'running' || canWait ? [] : { id, sinceMs, lastMs: lastMs < sinceMs ? 0 : lastMs }
  })
  due.sort((a, b) => a.lastMs - b.lastMs || b.sinceMs - a.sinceMs)
  return [...new Set(due.map(({ id }) => id))].slice(0, MAX_STOPPED_READINGS)
}
