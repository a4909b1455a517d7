import { type DeploymentTerms, type DifferentRun, quorumOf, quorumOfTerms, type Rehearsal, type RunEnding } from '@/engine/core'
import type { DeployForm } from '../deploy-form'
import type { ConsequenceText } from './consequence'
import { consequenceTexts } from './texts'

const texts = consequenceTexts.data

/** How the chosen committee is weaker than the running one, or than any committee should be. */
export function listWeakCommittee(form: DeployForm, running: DeploymentTerms | undefined): ConsequenceText[] {
  const size = form.runBy === 'workers' ? form.n : form.operators.length
  if (size === 0) return []
  const now = quorumOf(size)
  const was = running && quorumOfTerms(running)
  const policy = running && form.runBy === 'workers' && 'minConfidence' in running.committee ? running.committee : undefined
  const validityMs = form.validityMinutes * 60_000
  return [
    ...(was && now.q < was.q ? [texts.smallerCommittee(was, now)] : now.f === 0 ? [texts.tinyCommittee(now.n)] : []),
    ...(policy && form.minConfidence > policy.minConfidence ? [texts.lowerConfidence(policy.minConfidence, form.minConfidence)] : []),
    // The form rounds the running validity to minutes.
    ...(running && validityMs >= running.validityMs + 60_000 ? [texts.longerValidity(running.validityMs, validityMs)] : []),
  ]
}

const hasFailed = ({ hasFailure, outcome }: RunEnding): boolean => hasFailure || outcome === 'fail' || outcome === 'refusal'

/** The worst way in which past runs would have ended differently, with one of them as the example. */
export function listRehearsedDifference({ runs, counts: { total } }: Rehearsal): ConsequenceText[] {
  const changedAction = ({ actions }: RunEnding) => actions.find(({ isChanged }) => isChanged)?.text
  const different = runs.filter((run) => run.verdict === 'different')
  const kinds: [keyof typeof texts.rehearsed, (run: DifferentRun) => boolean][] = [
    ['stopped', ({ before, after }) => hasFailed(after) && !hasFailed(before)],
    ['unstopped', ({ before, after }) => hasFailed(before) && !hasFailed(after) && after.actions.length > 0],
    ['otherValues', ({ before, after }) => changedAction(before) !== undefined && changedAction(after) !== undefined],
    ['different', () => true],
  ]
  for (const [kind, isOfKind] of kinds) {
    const found = different.filter(isOfKind)
    const [run] = found
    if (!run) continue
    const cause =
      kind === 'otherValues'
        ? texts.otherOutput(run.number, changedAction(run.before) ?? '', changedAction(run.after) ?? '')
        : texts.runReason(run.number, kind === 'unstopped' ? run.before.reason : run.after.reason)
    return [{ result: texts.rehearsed[kind](texts.runsOf(found.length, total)), cause, remedy: texts.compareRuns }]
  }
  return []
}
