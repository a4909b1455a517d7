import { type Fault, formatDuration, type QuorumPolicy } from '../../../bricks/kit'
import { splitReason } from '../../../bricks/kit/warning'
import type { Agreement, Shortfall } from '../../protocol/agree/agreement'
import { commonCause, headFailures, headlineOf, type WorkerFailure } from '../../protocol/agree/common-cause'
import { disagreementRemedy } from '../../protocol/agree/disagreement-remedy'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { own } from '../../protocol/evaluate/inputs'
import { rewordFault } from '../../protocol/evaluate/reword-fault'
import type { DryRunResult } from '../../protocol/record/dry-run'
import type { BundleStep } from '../../workflow/bundle/bundle'
import type { Diagnostic } from '../../workflow/graph/diagnostic'
import type { MemberResult } from './observe-as-member'

type Reason = NonNullable<DryRunResult['reason']>

/** Why a graph that does not compile was not run. */
export function doesNotCompile(diagnostics: readonly Diagnostic[]): Reason {
  const first = diagnostics.find(({ severity }) => severity === 'error')
  return {
    code: first?.code ?? 'empty_graph',
    message: first?.message ?? 'The workflow is empty.',
    remedy: 'Fix the listed problems, then run again.',
  }
}

/** The reason for a run that stopped after the requested brick. */
export const stoppedAfter = (node: string): Reason => ({
  code: 'stopped',
  message: `The dry run stopped after ${node}, as requested.`,
  remedy: 'Run the whole workflow to see the remaining bricks.',
})

/** The reason for a run that was asked to stop after a brick that does not exist. */
export const unknownStopBrick = (node: string): Reason => ({
  code: 'until_unknown',
  message: `The workflow has no enabled brick “${node}”.`,
  remedy: 'Use the id of a brick that is not disabled.',
})

/** Converts a fault to a reason. */
export const reasonOf = ({ code, message, remedy }: Pick<Fault, 'code' | 'message' | 'remedy'>): Reason => ({ code, message, remedy })

/** Returns the reason of the first brick that failed, or undefined if none did. */
export function firstFault(steps: DryRunResult['steps']): Reason | undefined {
  const fault = Object.values(steps).find(({ state }) => state === 'fault')?.fault
  return fault && reasonOf(fault)
}

/** Adds the one-click fixes of the first failed brick that has any to the reason why nothing would be written. */
export function withFixes(result: DryRunResult): DryRunResult {
  const fixes = Object.values(result.steps).find(({ fault }) => fault?.fixes)?.fault?.fixes
  return result.reason && fixes ? { ...result, reason: { ...result.reason, fixes } } : result
}

/** Adds a diagnostic for each step that warned of its input, because a step’s own note is easily missed. */
export function withStepWarnings(result: DryRunResult): DryRunResult {
  const warnings = Object.entries(result.steps).flatMap(([node, { state, reason = '' }]) => {
    const { warning } = splitReason(state === 'ok' ? reason : '')
    return warning ? [{ severity: 'warning' as const, code: 'doubtful_input', node, message: warning }] : []
  })
  return warnings.length === 0 ? result : { ...result, diagnostics: [...result.diagnostics, ...warnings] }
}

/** Returns a warning for each optional value that is absent, because a run that writes the others has no reason to show it in. */
export const absenceWarnings = ({ absent = [] }: Agreement): DryRunResult['diagnostics'] =>
  absent.map(({ node, message, remedy }) => ({
    severity: 'warning',
    code: 'agreement_shortfall',
    node,
    message: `The workers did not agree on this value, so the bricks after it were skipped. ${message} ${remedy}`,
  }))

/** Returns the remedy for a run that wrote nothing. If a brick failed, that may be the cause. */
export function remedyForSkip(steps: DryRunResult['steps']): string {
  const [failed] = Object.entries(steps).flatMap(([node, { fault }]) => (fault ? [`${node} failed: ${fault.message} ${fault.remedy}`] : []))
  return failed ?? 'No action is needed. The next run checks again.'
}

/** Explains why the members reached no agreement. If more than f share a failure, that is the headline, and `example` is one of them. */
export function explainShortfall(
  { code, message, remedy: ifDifferent = disagreementRemedy() }: Shortfall,
  memberResults: readonly MemberResult[],
  steps: readonly BundleStep[],
  policy: QuorumPolicy,
  deadlineMs: number,
): { reason: Reason; example: MemberResult | undefined } {
  const failures = memberResults.map(({ traces, observation }) => headFailures(steps, traces, undefined, observation?.body.values))
  const cause = commonCause(failures, policy)
  const remedy = cause?.remedy ?? remedyFor(memberResults, failures.flat()[0]?.fault, policy, deadlineMs) ?? ifDifferent
  return { reason: { code, message: headlineOf(cause, message, policy), remedy }, example: cause && memberResults[cause.example] }
}

/**
 * Explains why a request is answered with an error. The tail’s reason names only failures in the tail, so a head failure that more than f
 * members share is put first.
 */
export function explainErrorAnswer(
  { code = 'no_response', reason, remedy = '', traces: tail }: TailResult,
  memberResults: readonly MemberResult[],
  steps: readonly BundleStep[],
  policy: QuorumPolicy,
): { reason: Reason; example: MemberResult | undefined } {
  const isMissingFromTail = ({ node = '', fault }: WorkerFailure) => fault.code !== 'skipped' && !own(tail, node)?.fault
  const failures = memberResults.map(({ traces }) => headFailures(steps, traces).filter(isMissingFromTail))
  const cause = commonCause(failures, policy)
  if (!cause) return { reason: { code, message: reason, remedy }, example: undefined }
  return { reason: { code, message: `${cause.message} ${reason}`, remedy: cause.remedy }, example: memberResults[cause.example] }
}

/**
 * Returns the likeliest remedy for a missed quorum without a common cause: fewer injected faults, quicker sources, or a fix for one
 * worker’s `fault`.
 */
function remedyFor(
  memberResults: readonly MemberResult[],
  fault: WorkerFailure['fault'] | undefined,
  { f }: QuorumPolicy,
  deadlineMs: number,
): string | undefined {
  const faulty = memberResults.filter(({ profile }) => profile).length
  if (faulty > f)
    return `${faulty} workers are faulty, and this committee tolerates at most ${f}. Inject fewer faults, or use a larger committee.`
  const lateCount = memberResults.filter(({ tookMs }) => tookMs !== null && tookMs > deadlineMs).length
  if (lateCount > f)
    return `${lateCount} workers responded after the deadline of ${formatDuration(deadlineMs)}. Use faster sources, or make fewer requests in sequence.`
  return fault && `${rewordFault(fault.message)} ${fault.remedy}`
}
