import type { BrickLayout } from '@/app/_graph/brick-layout'
import { bricksInside } from '@/app/_graph/instances'
import {
  type Catalogue,
  expandGraph,
  findBrick,
  type Graph,
  innerOutput,
  isCustom,
  type PortRef,
  rowKeyOf,
  type TraceView,
} from '@/engine/core'
import { traceOf } from '../../dry-run/view'
import type { CompletedDryRun } from '../../state/dry-run'

type Slot = NonNullable<CompletedDryRun['result']['report']>['slots'][number]

/** How a brick on the canvas did in a dry run. */
export interface BrickOutcome {
  /** Undefined if the brick did not run. A custom brick is `ok` only if every step inside it is. */
  state: TraceView['state'] | undefined
  trace: TraceView | undefined
  /** The writes that it would make. */
  slots: readonly Slot[]
  /** Whether this is an agree brick at which too few workers agreed. */
  shortfall: boolean
  /** Whether it is a custom brick in which only some steps ran. */
  isPartial: boolean
}

/** Returns the ids under which a brick on the canvas runs: its own, or those of the enabled built-in bricks inside it. */
export function stepIdsOf(graph: Graph, id: string): string[] {
  const steps = bricksInside(graph, id).flatMap((node) => (isCustom(node) || node.disabled ? [] : [node.id]))
  return steps.length > 0 ? steps : [id]
}

/** Returns the step and port that give an output’s value. */
export const sourceOf = (graph: Graph, output: PortRef): PortRef => innerOutput(expandGraph(graph), output)

/** Returns how a brick did, at one worker or as the committee saw it. For a custom brick, it combines the steps inside. */
export function outcomeOf({ graph, result }: CompletedDryRun, catalogue: Catalogue, id: string, seenBy: string | undefined): BrickOutcome {
  const expansion = expandGraph(graph)
  const isAgree = (step: string) => {
    const node = expansion.graph.nodes.find((one) => one.id === step)
    return node !== undefined && !node.disabled && findBrick(catalogue, node.brick, node.version)?.kind === 'agree'
  }
  const steps = stepIdsOf(graph, id).map((step) => {
    const trace = traceOf(result, step, seenBy)
    const slots = result.report?.slots.filter(({ node }) => node === step) ?? []
    const shortfall = result.reason?.code === 'agreement_shortfall' && !result.agreed[step] && isAgree(step)
    const state = shortfall || trace?.state === 'fault' ? 'fault' : slots.length > 0 ? 'ok' : trace?.state
    return { step, state, trace, slots, shortfall, isPartial: false } as const
  })
  const instance = expansion.instances.get(id)
  if (!instance && steps[0]) return steps[0]

  const failed = steps.find(({ trace }) => trace?.state === 'fault') ?? steps.find(({ shortfall }) => shortfall)
  const skipped = steps.find(({ state }) => state === 'skipped') ?? steps.find(({ state }) => state === undefined)
  const state = failed ? 'fault' : steps.every((one) => one.state === undefined) ? undefined : skipped ? 'skipped' : 'ok'
  const outputs = [...(instance?.outputs.keys() ?? [])].flatMap((name) => {
    const { node, port } = sourceOf(graph, { node: id, port: name })
    const trace = traceOf(result, node, seenBy)
    const value = trace?.outputs[port]
    return value === undefined ? [] : [{ name, value, items: trace?.items }]
  })
  const fault = failed?.trace?.fault
  // A step in a table is named by its row’s key.
  const nameOf = (step = '') => rowKeyOf(expansion, step) ?? step
  const items = outputs[0]?.items
  const times = steps.flatMap(({ trace }) => trace?.ms ?? [])
  return {
    state,
    trace: state && {
      state,
      inputs: {},
      outputs: Object.fromEntries(outputs.map(({ name, value }) => [name, value])),
      ...(items ? { items } : {}),
      ...(fault ? { fault: { ...fault, message: `${nameOf(failed?.step)}: ${fault.message}` } } : {}),
      ...(skipped ? { reason: `${nameOf(skipped.step)}: ${skipped.trace?.reason ?? 'It did not run.'}` } : {}),
      ...(times.length > 0 ? { ms: times.reduce((sum, ms) => sum + ms) } : {}),
    },
    slots: steps.flatMap(({ slots }) => slots),
    shortfall: failed?.shortfall ?? false,
    isPartial: state === 'skipped' && steps.some((one) => one.state === 'ok'),
  }
}

/** Names the branch that a brick took, if all that it outputs is one of several signals. */
export function branchTaken({ kind, ports }: BrickLayout, outputs: Readonly<Record<string, unknown>>): string | undefined {
  const branches = ports.filter(({ side }) => side === 'bottom')
  if (kind !== 'flow' || branches.length < 2 || ports.some(({ side }) => side === 'right')) return undefined
  return branches.find(({ id }) => outputs[id] === true)?.title
}
