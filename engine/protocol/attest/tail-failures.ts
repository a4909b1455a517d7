import type { FaultData } from '../../../bricks/kit'
import type { Bundle } from '../../workflow/bundle/bundle'
import type { Absence, Agreement, IdleValue } from '../agree/agreement'
import { own } from '../evaluate/inputs'
import { outputsOf } from '../evaluate/outputs-of'
import { rewordFault } from '../evaluate/reword-fault'
import { rootFailures, type StepFailure } from '../evaluate/root-failures'
import type { StepTrace } from '../evaluate/trace'
import type { Outcome } from './attestation'
import { isUnconditional } from './tail-reason'

type Traces = Readonly<Record<string, StepTrace>>
type Why = Pick<Outcome, 'reason' | 'code' | 'remedy' | 'blockedFeeds'>

const MAX_LISTED = 3
const ABSENCE_CODE = 'agreement_shortfall'

/** Explains a failed tail by the failures that blocked its writes and effects. No signature covers this text. */
export function whyFailed(bundle: Bundle, traces: Traces, absent: readonly Absence[] = []): Why {
  const { steps } = bundle.content.plan
  const blocking = rootFailures(steps, traces, outputsOf(steps))
  const failures = blocking.length > 0 ? blocking : Object.entries(traces).flatMap(([node, { fault }]) => (fault ? [{ node, fault }] : []))
  const why = explain(bundle, absencesBefore(absent, outputsOf(steps)), failures)
  return { ...why, ...(blocking.length > 0 && blockedFeedsOf(bundle, traces, absent)) }
}

/** Adds the failures that blocked some writes or effects to the reason of a run that goes ahead. It has a code only if there are any. */
export function withBlockedOutputs(
  bundle: Bundle,
  traces: Traces,
  values: Agreement['values'],
  reason: string,
  absent: readonly Absence[] = [],
  idle: readonly IdleValue[] = [],
): Why {
  const blocked = whyBlocked(bundle, traces, { values, absent, idle }, outputsOf(bundle.content.plan.steps))
  if (!blocked) return { reason }
  const sentence = /[.!?]$/.test(blocked.reason) ? blocked.reason : `${blocked.reason}.`
  const text = `Part of the workflow failed. ${sentence} The rest went ahead${isUnconditional(reason) ? '.' : `: ${reason}`}`
  return { ...blocked, reason: text, ...blockedFeedsOf(bundle, traces, absent) }
}

/** Explains which failures kept some of the steps `ids` from running. Returns undefined if each one ran, or a condition skipped it. */
export function whyBlocked(
  bundle: Bundle,
  traces: Traces,
  { values, absent = [], idle = [] }: { values: Agreement['values']; absent?: readonly Absence[]; idle?: readonly IdleValue[] },
  ids: readonly string[],
): Why | undefined {
  const missing = missingValues(bundle, traces, values, ids).filter(
    ({ node }) => ![...absent, ...idle].some((known) => known.node === node),
  )
  const failures = [...rootFailures(bundle.content.plan.steps, traces, ids), ...missing]
  const absences = absencesBefore(absent, ids)
  return failures.length + absences.length === 0 ? undefined : explain(bundle, absences, failures)
}

/**
 * Whether a run had nothing to write, apart from what an absent value or one feed’s failure has blocked. Members sign it as a skip, so that its state is stored,
 * but it has not succeeded.
 */
export const isBlockedSkip = ({ kind, code, blockedFeeds }: Pick<Outcome, 'kind' | 'code' | 'blockedFeeds'>): boolean =>
  kind === 'skip' && (code === ABSENCE_CODE || blockedFeeds !== undefined)

const absencesBefore = (absent: readonly Absence[], ids: readonly string[]): Absence[] =>
  absent.filter(({ blocks }) => blocks.some((id) => ids.includes(id)))

/** Names every feed that an absent value has blocked, but only the first few causes. */
function explain({ content }: Bundle, absences: readonly Absence[], failures: readonly StepFailure[]): Why {
  const namesOf = (some: readonly Absence[]) => {
    const names = some.flatMap(({ blocks }) =>
      blocks.map((id) => content.settlements.find(({ node }) => node === id)?.feed?.description ?? id),
    )
    return new Intl.ListFormat('en-GB').format(new Set(names))
  }
  const listed = absences.slice(0, MAX_LISTED).map((absence) => `${namesOf([absence])} got no value. ${absence.message}`)
  const others = absences.length > MAX_LISTED ? `${namesOf(absences.slice(MAX_LISTED))} got no value either.` : ''
  const faults = absences.map(({ node, message, remedy }) => ({ node, fault: { code: ABSENCE_CODE, message, remedy, retry: false } }))
  return { reason: [...listed, others, describe(failures)].filter(Boolean).join(' '), ...codeAndRemedy([...faults, ...failures]) }
}

/** Lists the blocked feeds, provided that another feed goes on, and that no failure concerns only calls or effects. */
function blockedFeedsOf({ content }: Bundle, traces: Traces, absent: readonly Absence[]): Pick<Outcome, 'blockedFeeds'> {
  const { steps } = content.plan
  const feeds = content.settlements.flatMap(({ node, feed }) => (feed ? node : []))
  const withoutValue = new Set(absent.flatMap(({ blocks }) => blocks))
  const blockedFeeds = feeds.filter((id) => withoutValue.has(id) || (own(traces, id)?.fault ?? own(traces, id)?.because))
  if (blockedFeeds.length === 0 || blockedFeeds.length === feeds.length) return {}
  const countCauses = (ids: readonly string[]) => rootFailures(steps, traces, ids).length + absencesBefore(absent, ids).length
  return countCauses(blockedFeeds) === countCauses(outputsOf(steps)) ? { blockedFeeds } : {}
}

/** Explains a run whose call reports a failure to its receiver, together with the steps that failed. */
export function whyReported({ code, message, remedy }: FaultData, traces: Traces): Pick<Outcome, 'reason' | 'code' | 'remedy'> {
  const failures = Object.entries(traces).flatMap(([node, { fault }]) => (fault ? [{ node, fault }] : []))
  const unnamed = failures.filter(({ fault }) => !message.includes(fault.message))
  return { reason: `${rewordFault(message)} ${describe(unnamed)}`.trim(), code, remedy: codeAndRemedy(failures).remedy ?? remedy }
}

function codeAndRemedy(failures: readonly StepFailure[]): Pick<Outcome, 'code' | 'remedy'> {
  const remedies = new Set(failures.slice(0, MAX_LISTED).map(({ fault }) => fault.remedy))
  return failures[0] ? { code: failures[0].fault.code, remedy: [...remedies].join(' ') } : {}
}

const NO_VALUE = {
  code: 'no_response',
  message: 'A quorum of workers had no value.',
  remedy: 'Check the steps before it for the one that gave no value.',
  retry: false,
}

/** Returns the Agree bricks that were agreed to have no value, and so kept one of the steps `ids` from running. */
function missingValues({ content: { plan } }: Bundle, traces: Traces, values: Agreement['values'], ids: readonly string[]): StepFailure[] {
  const isSkipped = (id: string) => own(traces, id)?.state === 'skipped'
  const blocked = new Set(ids.filter(isSkipped))
  for (const { id, inputs } of plan.steps.toReversed())
    if (blocked.has(id) && isSkipped(id)) for (const { node } of Object.values(inputs)) blocked.add(node)
  return Object.entries(values).flatMap(([node, outputs]) =>
    blocked.has(node) && Object.keys(outputs).length === 0 ? [{ node, fault: NO_VALUE }] : [],
  )
}

function describe(failures: readonly StepFailure[]): string {
  const listed = failures.slice(0, MAX_LISTED).map(({ node, fault }) => `${node}: ${rewordFault(fault.message)}`)
  return [...listed, ...(failures.length > MAX_LISTED ? [`${failures.length - MAX_LISTED} more failed.`] : [])].join(' ')
}
