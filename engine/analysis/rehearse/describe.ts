import type { Rehearsal, RehearsedRun, RunEnding } from './result'

const OUTCOMES: Record<RunEnding['outcome'], string> = {
  write: 'Write',
  send: 'Send',
  skip: 'Skip',
  fail: 'Fail',
  refusal: 'Refusal',
  not_started: 'No run',
}

/** Names what a version does in a run, such as “Skip”. */
export const describeOutcome = ({ outcome, hasFailure }: Pick<RunEnding, 'outcome' | 'hasFailure'>): string =>
  `${OUTCOMES[outcome]}${hasFailure ? ' with a failure' : ''}`

/** A number of runs with its noun. */
export const countRuns = (count: number): string => `${count} ${count === 1 ? 'run' : 'runs'}`

/**
 * The result of a rehearsal in one line.
 * @example summarizeRehearsal(rehearsal) // => '3 of the last 100 runs would have ended differently. Cannot tell for 2.'
 */
export function summarizeRehearsal({ counts }: Pick<Rehearsal, 'counts'>): string {
  const { total, leftOut = 0 } = counts
  if (leftOut === 0) return total === 0 ? 'The deployment had no finished runs to compare.' : summarizeVerdicts(counts)
  const omitted = `The rehearsal leaves out ${countRuns(leftOut)} from before the last upgrade, which the running version cannot replay.`
  return `${total === 0 ? 'There is nothing to compare.' : summarizeVerdicts(counts)} ${omitted}`
}

function summarizeVerdicts({ total, same, different, cannotTell }: Rehearsal['counts']): string {
  const last = total === 1 ? 'last run' : `last ${total} runs`
  if (same === total) return `The ${last} would have ended the same.`
  if (cannotTell === total) return `Cannot tell how the ${last} would have ended.`
  if (total === 1) return 'The last run would have ended differently.'
  if (different === 0)
    return `Cannot tell for ${cannotTell} of the ${last}. The other ${same === 1 ? 'one' : same} would have ended the same.`
  return `${different} of the ${last} would have ended differently.${cannotTell > 0 ? ` Cannot tell for ${cannotTell}.` : ''}`
}

/** Groups the runs that cannot be compared by their reason, the most frequent first. */
export function groupCannotTell(runs: readonly RehearsedRun[]): { reason: string; runs: RehearsedRun[] }[] {
  const groups = new Map<string, RehearsedRun[]>()
  for (const run of runs) if (run.verdict === 'cannot_tell') groups.set(run.reason, [...(groups.get(run.reason) ?? []), run])
  return [...groups].map(([reason, grouped]) => ({ reason, runs: grouped })).sort((a, b) => b.runs.length - a.runs.length)
}
