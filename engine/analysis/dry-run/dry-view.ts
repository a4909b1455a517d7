import type { FaultData, PortValues } from '../../../bricks/kit'
import type { Agreement, Shortfall } from '../../protocol/agree/agreement'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { type StepTrace, toDisplayValues } from '../../protocol/evaluate/evaluate'
import { rewordFault } from '../../protocol/evaluate/reword-fault'
import type { DryRunResult, TraceView } from '../../protocol/record/dry-run'
import type { Bundle } from '../../workflow/bundle/bundle'
import { isEquivocating, type MemberResult } from './observe-as-member'

type ObservationView = DryRunResult['observations'][number]

/** Returns one member’s result for display, with the agreement’s verdict on it. */
export function viewOf(
  memberResult: MemberResult,
  { judgements }: Pick<Agreement | Shortfall, 'judgements'>,
  deadlineMs: number,
  hasVote: boolean,
): ObservationView {
  const { member, observation, conflicting, tookMs, traces } = memberResult
  const { address: worker, city, operator } = member.card
  const verdicts = Object.entries(judgements).flatMap(([node, all]) =>
    all.filter((one) => one.worker === worker).map((one) => ({ node, ...one })),
  )
  // A head that was stopped early, or that has only the trigger’s values, has no vote, and does not count as abstaining.
  const hasValue = Object.values(observation?.body.values ?? {}).some((vote) => Object.keys(vote).length > 0)
  const abstained = hasVote && !hasValue && verdicts.length === 0
  const judged = !observation
    ? 'crashed'
    : isEquivocating(memberResult)
      ? 'equivocated'
      : tookMs !== null && tookMs > deadlineMs
        ? 'late'
        : abstained
          ? 'abstained'
          : verdicts.some(({ inlier }) => !inlier)
            ? 'outlier'
            : 'inlier'
  return {
    worker,
    city: operator ?? city,
    judged,
    values: observation ? presentAll(observation.body.values) : {},
    offPercent: Object.fromEntries(verdicts.map(({ node, offPercent }) => [node, offPercent])),
    tookMs: tookMs === null ? null : Math.round(tookMs),
    signature: observation?.signature ?? null,
    ...(conflicting && judged === 'equivocated'
      ? { conflicting: { values: presentAll(conflicting.body.values), signature: conflicting.signature } }
      : {}),
    traces: tracesOf(traces),
  }
}

/** Values by brick, in plain form. */
export const presentAll = (values: Record<string, PortValues>): Record<string, Record<string, never>> =>
  Object.fromEntries(Object.entries(values).map(([node, ports]) => [node, toDisplayValues(ports) as Record<string, never>]))

/** Converts traces to plain form, and rounds their durations. */
export const tracesOf = (traces: Record<string, StepTrace>): Record<string, TraceView> =>
  Object.fromEntries(Object.entries(traces).map(([node, trace]) => [node, traceViewOf(node, trace)]))

const faultViewOf = (node: string, { fixes, ...fault }: FaultData) => ({
  ...fault,
  message: rewordFault(fault.message),
  ...(fixes && { fixes: fixes.map((fix) => ({ kind: 'set-settings', node, ...fix })) }),
})

const traceViewOf = (node: string, { ms, items, ...trace }: StepTrace): TraceView =>
  ({
    ...trace,
    inputs: toDisplayValues(trace.inputs),
    outputs: toDisplayValues(trace.outputs),
    ...(trace.reason && { reason: rewordFault(trace.reason) }),
    ...(trace.fault && { fault: faultViewOf(node, trace.fault) }),
    ...(ms === undefined ? {} : { ms: Math.round(ms * 10) / 10 }),
    ...(items ? { items: items.map(({ ms: _, ...item }) => traceViewOf(node, item)) } : {}),
  }) as TraceView

/** Returns the head’s traces from the first inlier, or else from the first member with an observation. */
export function headView(memberResult: readonly MemberResult[], observations: readonly ObservationView[]): Record<string, TraceView> {
  const index = observations.findIndex(({ judged }) => judged === 'inlier')
  return tracesOf((memberResult[index] ?? memberResult.find(({ observation }) => observation))?.traces ?? {})
}

/** Returns the reports that the committee would attest, or null if there are none. */
export function reportOf(tail: TailResult, { setHash, nowMs }: Agreement, bundle: Bundle): DryRunResult['report'] {
  const [first] = tail.reports
  if (!first) return null
  return {
    setHash,
    observedAtMs: nowMs,
    validUntilMs: Number(first.report.validUntil),
    slots: tail.reports.map(({ slot, node, chain, receiver, payload, report, digest }) => ({
      slot,
      node,
      interface: bundle.content.settlements.find((point) => point.node === node)?.interface ?? '',
      chain,
      receiver,
      ...safeOf(bundle, node),
      payload,
      deliveryGas: report.deliveryGas,
      digest,
    })),
  }
}

function safeOf({ content }: Bundle, node: string): { safe?: string } {
  const account = content.settlements.find((point) => point.node === node)?.account
  return account ? { safe: account.safe } : {}
}
