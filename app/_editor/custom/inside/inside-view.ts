import {
  type Diagnostic,
  type Expansion,
  emptyGraph,
  expandGraph,
  type Graph,
  instancesAround,
  type PortRef,
  withReusables,
} from '@/engine/core'
import { staleReason } from '../../dry-run/stale-reason'
import { type Compiled, withProblems } from '../../state/compiled'
import type { DryRun } from '../../state/dry-run'

/**
 * Returns the inside of an instance as a graph, with the instance’s values written in. The bricks have their ids in the bundle, so the
 * workflow’s views and traces apply unchanged. Wires from outside are included for the values that they carry, but are not drawn.
 */
export function instanceGraph(graph: Graph, id: string): Graph {
  const expansion = expandGraph(graph)
  const instance = expansion.instances.get(id)
  if (!instance) return emptyGraph()
  const { definition, nodes, inputs, parameters } = instance
  const entering = [...inputs.values()].flat().flatMap((to) => {
    const end = innerInput(expansion, to)
    const wire = expansion.graph.wires.find((one) => one.to.node === end.node && one.to.port === end.port)
    return wire ? [{ from: wire.from, to }] : []
  })
  const wires = [...instance.wires, ...entering]
  const meta = { ...emptyGraph().meta, targets: expansion.graph.meta.targets, ...(graph.meta.pins ? { pins: graph.meta.pins } : {}) }
  return withReusables({ ...emptyGraph(definition.name), nodes, wires, meta }, { parameters, definitions: graph.meta.definitions ?? [] })
}

function innerInput(expansion: Expansion, ref: PortRef): PortRef {
  const inner = expansion.instances.get(ref.node)?.inputs.get(ref.port)?.[0]
  return inner ? innerInput(expansion, inner) : ref
}

/** Narrows a workflow’s compile result to an instance: its diagnostics move to the bricks directly inside it. */
export function instanceCompileResult(graph: Graph, id: string, compiled: Compiled): Compiled {
  const { result } = compiled
  const expansion = expandGraph(graph)
  function moveInside({ severity, code, message, inside }: Diagnostic): Diagnostic[] {
    if (!inside) return []
    const path = [...instancesAround(expansion, inside.node).map(({ node }) => node.id), inside.node]
    const child = path.includes(id) ? path[path.indexOf(id) + 1] : undefined
    if (child === undefined) return []
    return [{ severity, code, message, ...(child === inside.node ? inside : { node: child, inside }) }]
  }
  const problems = compiled.problems.flatMap((problem) => moveInside(problem).map((moved) => ({ ...moved, kind: problem.kind })))
  return withProblems(
    { ...compiled, result: { ...result, diagnostics: result.diagnostics.flatMap(moveInside) }, views: result.nodes },
    problems,
  )
}

/** Narrows a workflow’s dry run to an instance, whose {@link instanceGraph} is `inside`. */
export function instanceDryRun(graph: Graph, id: string, inside: Graph, run: DryRun): DryRun {
  if (run.state !== 'done') return { state: 'none' }
  const expansion = expandGraph(graph)
  const isInside = (step: string) => instancesAround(expansion, step).some(({ node }) => node.id === id)
  const agreed = Object.fromEntries(Object.entries(run.result.agreed).filter(([step]) => isInside(step)))
  const isCurrent = staleReason(run.graph, graph, id) === undefined
  return { ...run, graph: isCurrent ? inside : instanceGraph(run.graph, id), result: { ...run.result, agreed } }
}
