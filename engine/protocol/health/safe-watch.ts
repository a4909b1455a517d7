import type { Hex } from 'viem'
import { DAY_MS } from '../../../bricks/kit/time/day'
import type { DeploymentStatus } from '../record/statuses'
import { chainSubjectOf } from './findings/finding'

/** The check that goes on while a deployment is paused or closed, because a Safe’s grants and approvals outlast that. */
export const SAFE_WATCH_CHECK = 'safe/limits'

/** Returns the subject of one kind of problem that this check finds. */
export const safeWatchSubjectOf = (kind: string, chain: string): string => chainSubjectOf(`safe ${kind}`, chain)

/** Whether an alert’s subject is that of such a problem, or of the check’s failure. */
export const isSafeWatchSubject = (subject: string): boolean => /^\((chain|check)\) safe /.test(subject)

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
}

/** Whether the Safes must be read. */
export const isWatching = ({ sinceMs, clear }: SafeWatch, nowMs: number): boolean =>
  clear?.sinceMs !== sinceMs || (clear.confirmMs !== null && nowMs >= clear.confirmMs)

/** Returns what to store after a reading. */
export function nextClear({ sinceMs, clear }: SafeWatch, isClear: boolean, nowMs: number): ClearSafes | null {
  if (!isClear) return null
  return { sinceMs, confirmMs: clear?.sinceMs === sinceMs ? null : nowMs + CONFIRM_CLEAR_MS }
}
