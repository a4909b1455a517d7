import type { DryRunOverrides, DryRunResult, Graph, TraceView } from '@/engine/core'
import { downstreamOf, type PlanSteps } from './plan-order'
import { staleReason } from './stale-reason'

/**
 * Returns each worker’s outputs of the steps in `keep`, for reuse in the next dry run. A step that did not succeed is left out, so it runs
 * again.
 */
export function reusableOutputs({ observations }: DryRunResult, keep: ReadonlySet<string>): NonNullable<DryRunOverrides['kept']> {
  return Object.fromEntries(
    observations.map(({ worker, traces }) => [
      worker,
      Object.fromEntries(
        Object.entries(traces).flatMap(([node, { state, outputs }]) => (state === 'ok' && keep.has(node) ? [[node, outputs]] : [])),
      ),
    ]),
  )
}

/** Returns the steps whose dry run results are still valid, because neither they nor any upstream step has changed since. */
export function stillValidSteps(ran: Graph, now: Graph, steps: PlanSteps, ids: Iterable<string>): Set<string> {
  const changed = steps.filter(({ id }) => staleReason(ran, now, id) !== undefined).map(({ id }) => id)
  const stale = downstreamOf(steps, changed)
  const stepIds = new Set(steps.map(({ id }) => id))
  return new Set([...ids].filter((id) => stepIds.has(id) && !stale.has(id)))
}

/** Combines the reused steps of an earlier result with the result of the steps that ran after them. */
export function joinResults(before: DryRunResult, after: DryRunResult, kept: ReadonlySet<string>): DryRunResult {
  const keptOnly = <T>(values: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(Object.entries(values).filter(([node]) => kept.has(node)))
  const previousByWorker = new Map(before.observations.map((one) => [one.worker, one]))
  return {
    ...after,
    observations: after.observations.map((one) => {
      const previous = previousByWorker.get(one.worker)
      if (!previous) return one
      return {
        ...one,
        // A worker that reused its source results is still shown with the time that those sources took.
        tookMs: one.tookMs === null || previous.tookMs === null ? one.tookMs : Math.max(one.tookMs, previous.tookMs),
        traces: withTimes({ ...keptOnly(previous.traces), ...one.traces }, keptOnly(previous.traces)),
      }
    }),
    agreed: { ...keptOnly(before.agreed), ...after.agreed },
    judgements: { ...keptOnly(before.judgements), ...after.judgements },
    steps: withTimes({ ...keptOnly(before.steps), ...after.steps }, keptOnly(before.steps)),
  }
}

/** Copies the earlier durations into the traces of reused steps. */
function withTimes(traces: Readonly<Record<string, TraceView>>, before: Readonly<Record<string, TraceView>>): Record<string, TraceView> {
  return Object.fromEntries(
    Object.entries(traces).map(([node, trace]) => {
      const ms = before[node]?.ms
      return [node, ms === undefined ? trace : { ...trace, ms }]
    }),
  )
}
