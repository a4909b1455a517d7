import type { TriedValue } from '../state/dry-run'
import type { PlanSteps } from './plan-order'
import { downstreamOf, nextAfter, untilPause, upstreamOf } from './plan-order'

/**
 * How much of the graph a dry run executes: everything, the next brick, up to the next pause, up to a brick, or a brick and all after it.
 * `all` uses live sources and `sample` uses sample data. `repeat` and the partial runs use the same data as the result that is shown.
 * `try` runs everything with some values replaced.
 */
export type DryRunScope =
  | { kind: 'all' | 'sample' | 'repeat' }
  | { kind: 'try'; trial: readonly TriedValue[] }
  | { kind: 'step' }
  | { kind: 'continue' }
  | { kind: 'to'; node: string }
  | { kind: 'from'; node: string }

/** The steps whose earlier results are reused (`kept`), and the steps that must have a result at the end (`wanted`). */
export interface DryRunPlan {
  kept: ReadonlySet<string>
  wanted: ReadonlySet<string>
}

/** Whether a run uses sample data. Partial runs follow the previous run, so sample values are never reused in a live run. */
export const usesSample = ({ kind }: DryRunScope, before: { sample?: true } | undefined): boolean =>
  kind === 'sample' || (kind !== 'all' && before?.sample === true)

/** The values that a run tries. A run from the start returns to real data, unless it repeats the one that is shown. */
export function triedValuesFor(scope: DryRunScope, before: readonly TriedValue[] = []): readonly TriedValue[] {
  if (scope.kind === 'try') return scope.trial
  return scope.kind === 'all' || scope.kind === 'sample' || scope.kind === 'to' ? [] : before
}

/**
 * Plans a dry run. `ran` are the steps whose last results are still valid, and `pauses` are the breakpoints. `idsOf` returns the steps of a
 * brick on the canvas, of which a custom brick has several.
 */
export function planDryRun(
  scope: DryRunScope,
  steps: PlanSteps,
  ran: ReadonlySet<string>,
  pauses: ReadonlySet<string>,
  idsOf = (node: string): readonly string[] => [node],
): DryRunPlan {
  const all = new Set(steps.map(({ id }) => id))
  const none = new Set<string>()
  switch (scope.kind) {
    case 'all':
    case 'sample':
    case 'repeat':
      return { kept: none, wanted: untilPause(steps, none, pauses) }
    case 'try':
      return { kept: none, wanted: all }
    case 'step': {
      const next = nextAfter(steps, ran)
      // If every step has run, stepping starts again at the first.
      return next === undefined ? { kept: none, wanted: new Set([...all].slice(0, 1)) } : { kept: ran, wanted: new Set([...ran, next]) }
    }
    case 'continue':
      return { kept: ran, wanted: untilPause(steps, ran, pauses) }
    case 'to':
      return { kept: none, wanted: new Set(idsOf(scope.node).flatMap((id) => [...upstreamOf(steps, id)])) }
    case 'from': {
      const rerunIds = downstreamOf(steps, idsOf(scope.node))
      return { kept: new Set([...ran].filter((id) => !rerunIds.has(id))), wanted: all }
    }
  }
}
