import { useMemo } from 'react'
import { expandGraph, instanceName, instancesAround, parseGraph } from '@/engine/core'

/** Names a step of a run with the custom bricks around it, such as “Price alert › notify”. `graph` is the graph that was deployed. */
export function StepPath({ graph, step }: { graph: unknown; step: string }) {
  return useMemo(() => {
    const parsed = parseGraph(graph)
    if (!parsed.ok) return step
    const expansion = expandGraph(parsed.graph)
    const ancestors = instancesAround(expansion, step)
    const parent = ancestors.at(-1)
    const innerId = parent?.definition.nodes[parent.nodes.findIndex(({ id }) => id === step)]?.id
    return [...ancestors.map((instance) => instanceName(expansion, instance)), innerId ?? step].join(' › ')
  }, [graph, step])
}
