import { formatDuration } from '../../../bricks/kit'
import type { Incident, Watched } from '../../world'

/** So many runs in a row that end for one reason are no bad luck. */
export const MIN_FAILING = 5
/** A write may take its time until it is final. */
const SLACK_MS = 600_000

/**
 * What is wrong with a deployment as a whole, the first that says why: its runs keep failing, or its feed is not written any more. `gapMs` is the
 * longest that it stands unwritten while nothing fails; null where nobody can say.
 */
export function incidentOf(
  { id, failing, writtenMs, sinceMs, lastRun }: Watched,
  gapMs: number | null,
  nowMs: number,
): Incident | undefined {
  const own = { deploymentId: id, subject: '', mend: null }
  if (failing && failing.runs >= MIN_FAILING)
    return {
      ...own,
      code: failing.code,
      text: `Its runs keep failing: ${failing.runs} in a row ended for one reason. ${sentence(failing.reason)}`,
      remedy: failing.remedy,
      overText: 'Its runs come to an end again.',
      sinceMs: failing.sinceMs,
    }
  const fromMs = Math.max(writtenMs ?? 0, sinceMs)
  if (gapMs === null || nowMs - fromMs <= gapMs + Math.max(SLACK_MS, gapMs / 10)) return undefined
  return {
    ...own,
    code: 'feed_stopped',
    text: `What it writes stands still: nothing was written for ${inWords(nowMs - fromMs)}, and something should be within ${inWords(gapMs)}.${
      lastRun ? ` Its last run: ${sentence(lastRun.reason)}` : ''
    }`,
    remedy: 'Look at its runs, and whether the engine, the chain and the account that pays gas are well.',
    overText: 'It is written again.',
    sinceMs: fromMs + gapMs,
  }
}

const inWords = (ms: number): string => formatDuration(Math.round(ms / 60_000) * 60_000)

const sentence = (text: string): string => {
  const first = text.charAt(0).toUpperCase() + text.slice(1)
  return first === '' || /[.!?]$/.test(first) ? first : `${first}.`
}
