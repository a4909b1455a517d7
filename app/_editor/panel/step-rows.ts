import { type DryRunResult, expandGraph, type Graph, type TraceView } from '@/engine/core'
import { staleReason } from '../dry-run/stale-reason'
import { traceOf } from '../dry-run/view'

/** A brick of a dry run as the list of steps shows it. */
export interface StepRow {
  id: string
  title: string
  /** The step’s position in the run order. */
  place: number
  trace: TraceView
  /** Why the step’s result is stale; undefined if it is current. */
  stale: string | undefined
}

/** What the list of steps can be sorted by. */
export type StepOrder = 'place' | 'title' | 'state' | 'took'

const STATES = { fault: 0, skipped: 1, ok: 2 } as const

/** Returns the bricks of a dry run in plan order, with the committee’s traces or those of one worker. */
export function stepRows(
  { result, graph }: { result: DryRunResult; graph: Graph },
  now: Graph,
  order: readonly string[],
  seenBy: string | undefined,
  titleOf: (id: string) => string,
): StepRow[] {
  const indexById = new Map(order.map((id, place) => [id, place]))
  const graphNodeIds = new Set(expandGraph(graph).graph.nodes.map(({ id }) => id))
  // A value typed into an input compiles to a step of its own, which has no brick on the canvas.
  const ids = Object.keys(result.steps)
    .filter((id) => graphNodeIds.has(id))
    .toSorted((a, b) => (indexById.get(a) ?? order.length) - (indexById.get(b) ?? order.length))
  return ids.flatMap((id, place) => {
    const trace = traceOf(result, id, seenBy)
    return trace ? [{ id, title: titleOf(id), place, trace, stale: staleReason(graph, now, id) }] : []
  })
}

/** Sorts rows by title (A to Z), by state (failures first) or by duration (longest first). */
export function sortSteps(rows: readonly StepRow[], by: StepOrder): StepRow[] {
  const compare: Record<StepOrder, (a: StepRow, b: StepRow) => number> = {
    place: () => 0,
    title: (a, b) => a.title.localeCompare(b.title, 'en'),
    state: (a, b) => STATES[a.trace.state] - STATES[b.trace.state],
    took: (a, b) => (b.trace.ms ?? -1) - (a.trace.ms ?? -1),
  }
  return rows.toSorted((a, b) => compare[by](a, b) || a.place - b.place)
}
