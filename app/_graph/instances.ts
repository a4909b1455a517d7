import { type Expansion, expandGraph, type Graph, type GraphNode, instancesAround } from '@/engine/core'

const contents = new WeakMap<Expansion, Map<string, GraphNode[]>>()

/** Returns the bricks inside an instance, at any depth and under their ids in the workflow. Empty for any other brick. */
export function bricksInside(graph: Graph, id: string): readonly GraphNode[] {
  const expansion = expandGraph(graph)
  let byInstance = contents.get(expansion)
  if (!byInstance) {
    byInstance = new Map()
    for (const { node, nodes } of expansion.instances.values()) {
      byInstance.set(node.id, [...nodes])
      for (const outer of instancesAround(expansion, node.id)) byInstance.get(outer.node.id)?.push(...nodes)
    }
    contents.set(expansion, byInstance)
  }
  return byInstance.get(id) ?? []
}

/** Returns some ids together with those of the bricks inside them. Targets, pins and traces are stored under these. */
export const withInnerIds = (graph: Graph, ids: Iterable<string>): Set<string> =>
  new Set([...ids].flatMap((id) => [id, ...bricksInside(graph, id).map((node) => node.id)]))
