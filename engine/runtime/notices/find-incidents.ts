import { formatDuration } from '../../../bricks/kit'
import type { Incident, WatchedDeployment } from '../../world'

/** The number of consecutive runs that must fail for the same reason before the owner is notified. */
export const MIN_FAILING = 5
/** The minimum grace period before a feed counts as stale. It allows for the time that a write needs to become final. */
const STALE_GRACE_MS = 600_000

/**
 * Returns a deployment-wide incident, if there is one: repeatedly failing runs or, failing that, a stale feed. `gapMs` is the longest
 * expected interval between writes of a healthy deployment, or null if that is unknown.
 */
export function incidentOf(
  { id, failing, writtenMs, sinceMs, lastRun }: WatchedDeployment,
  gapMs: number | null,
  nowMs: number,
): Incident | undefined {
  const base = { deploymentId: id, subject: '', mend: null }
  if (failing && failing.runs >= MIN_FAILING)
    return {
      ...base,
      code: failing.code,
      text: `Its runs keep failing: ${failing.runs} in a row ended for one reason. ${asSentence(failing.reason)}`,
      remedy: failing.remedy,
      overText: 'Its runs come to an end again.',
      sinceMs: failing.sinceMs,
    }
  const fromMs = Math.max(writtenMs ?? 0, sinceMs)
  if (gapMs === null || nowMs - fromMs <= gapMs + Math.max(STALE_GRACE_MS, gapMs / 10)) return undefined
  return {
    ...base,
    code: 'feed_stopped',
    text: `What it writes stands still: nothing was written for ${formatMinutes(nowMs - fromMs)}, and something should be within ${formatMinutes(gapMs)}.${
      lastRun ? ` Its last run: ${asSentence(lastRun.reason)}` : ''
    }`,
    remedy: 'Look at its runs, and whether the engine, the chain and the account that pays gas are well.',
    overText: 'It is written again.',
    sinceMs: fromMs + gapMs,
  }
}

const formatMinutes = (ms: number): string => formatDuration(Math.round(ms / 60_000) * 60_000)

const asSentence = (text: string): string => {
  const first = text.charAt(0).toUpperCase() + text.slice(1)
  return first === '' || /[.!?]$/.test(first) ? first : `${first}.`
}
