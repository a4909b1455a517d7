import { type FaultData, type QuorumPolicy, truncate } from '../../../bricks/kit'
import { repairRemedyOf } from '../../../bricks/kit/sources/repair-remedy'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { own } from '../evaluate/inputs'
import { rewordFault } from '../evaluate/reword-fault'
import { rootFailures, type StepFailure } from '../evaluate/root-failures'
import type { StepTrace } from '../evaluate/trace'
import { groupBy } from './group-by'
import { identicalText, sharedText } from './shared-text'

const MAX_CAUSES = 3
export const MAX_TEXT_LENGTH = 800
const SEE_WORKERS = 'Compare the errors of the individual workers, and fix the most frequent one first.'

/** One reason why a worker has no value. `node` is absent if the worker failed outside any brick, for example at its time limit. */
export interface WorkerFailure {
  node?: string
  fault: Pick<FaultData, 'code' | 'message' | 'remedy'>
}

/** The explanation of a run that too many workers failed. */
export interface CommonCause {
  message: string
  remedy: string
  /** The number of workers that had one of the failures that `message` names. */
  workers: number
  /** The position, in the input, of a worker that had the most frequent failure. */
  example: number
}

/** Returns the reasons why one worker’s head gave no value to an agree brick. Empty if all that are `relevant` got their values, or have `votes` that they are idle. */
export function headFailures(
  steps: readonly BundleStep[],
  traces: Readonly<Record<string, StepTrace>>,
  relevant: (agreeStep: string) => boolean = () => true,
  votes: Readonly<Record<string, unknown>> = {},
): WorkerFailure[] {
  const blocked = steps.flatMap(({ id, part }) => (part === 'frontier' && relevant(id) && own(traces, id)?.state !== 'ok' ? [id] : []))
  const roots = rootFailures(steps, traces, blocked)
  const omitted = roots.flatMap((failure) => omittedBranches(steps, traces, failure))
  const failures = omitted.length > 0 ? rootFailures(steps, traces, [...omitted, ...blocked]) : roots
  if (failures.length > 1) return failures.map(({ node, fault }) => ({ node, fault: { ...fault, remedy: repairRemedyOf(fault) } }))
  if (failures.length > 0) return failures
  return blocked.flatMap((node) => {
    const reason = own(traces, node)?.reason
    const remedy = 'Every path must bring a value to the Agree brick. Put a condition that should skip the run after it.'
    return reason === undefined || Object.hasOwn(votes, node)
      ? []
      : [{ node, fault: { code: 'skipped', message: `No value arrived: ${reason}`, remedy } }]
  })
}

/** If a list is too short, returns the steps that it was gathered from. Those that failed are the cause, and the list’s guard only noticed. */
function omittedBranches(
  steps: readonly BundleStep[],
  traces: Readonly<Record<string, StepTrace>>,
  { node, fault }: StepFailure,
): string[] {
  if (fault.code !== 'too_few_items') return []
  const reached = new Set([node])
  for (const { id, inputs } of steps.toReversed())
    if (id === node || (reached.has(id) && Array.isArray(own(traces, id)?.outputs?.value)))
      for (const input of Object.values(inputs)) reached.add(input.node)
  return [...reached]
}

/**
 * Names the failures that more than `f` workers share, the most frequent first, with the remedies of their bricks. At most `f` workers lie,
 * so liars alone can choose neither a cause nor its wording. `workers` holds one list of failures per worker.
 */
export function commonCause(
  workers: readonly (readonly WorkerFailure[])[],
  { n, f }: Pick<QuorumPolicy, 'n' | 'f'>,
): CommonCause | undefined {
  const reports = workers.flatMap((failures, worker) => failures.map((failure) => ({ ...failure, worker })))
  const groupsBy = (keyOf: (failure: WorkerFailure) => string) =>
    [...groupBy(reports, keyOf).values()].filter((group) => group.length > f).sort((a, b) => b.length - a.length)
  const sameCode = groupsBy(({ node, fault }) => JSON.stringify([node, fault.code]))
  const groups = sameCode.length > 0 ? sameCode : groupsBy(({ node }) => node ?? '').filter(([first]) => first?.node !== undefined)
  const named = groups.slice(0, MAX_CAUSES)
  const example = named[0]?.[0]?.worker
  if (example === undefined) return undefined

  const causes = named.map((group) => {
    const textsOf = (field: 'message' | 'remedy') => group.map(({ fault }) => shorten(fault[field]))
    const text = (sameCode.length > 0 ? sharedText(textsOf('message'), f) : undefined) ?? 'The error differs from worker to worker'
    const node = group[0]?.node
    return {
      message: `${node === undefined ? '' : `${node}: `}${rewordFault(text).replace(/\.$/, '')} (${group.length} of ${n} workers).`,
      remedy: identicalText(textsOf('remedy'), f),
    }
  })
  const unnamed = groups.length - named.length
  const more = unnamed > 0 ? [`${unnamed} more ${unnamed === 1 ? 'failure is' : 'failures are'} not listed.`] : []
  return {
    message: [...causes.map(({ message }) => message), ...more].join(' '),
    remedy: [...new Set(causes.flatMap(({ remedy }) => remedy || []))].join(' ') || SEE_WORKERS,
    workers: new Set(groups.flat().map(({ worker }) => worker)).size,
    example,
  }
}

/** Returns the headline for a run without a quorum: the common cause, followed by `count` unless the cause alone rules out a quorum. */
export function headlineOf(cause: CommonCause | undefined, count: string, { n, q }: Pick<QuorumPolicy, 'n' | 'q'>): string {
  if (!cause) return count
  return cause.workers > n - q ? cause.message : `${cause.message} ${count}`
}

const shorten = (text: string): string => (text.length > MAX_TEXT_LENGTH ? `${truncate(text, MAX_TEXT_LENGTH).toWellFormed()}…` : text)
