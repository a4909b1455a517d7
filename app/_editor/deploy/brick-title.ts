import { brickLabel, type Catalogue, expandGraph, findBrick, type Graph, instanceName, instancesAround } from '@/engine/core'

/** A brick’s name or title, after the names of the custom bricks that contain it: “Guarded price › Bound”. `id` may be an expanded id. */
export function brickTitle(graph: Graph, catalogue: Catalogue, id: string | undefined): string | undefined {
  if (id === undefined) return undefined
  const expansion = expandGraph(graph)
  const node = expansion.instances.get(id)?.node ?? expansion.graph.nodes.find((one) => one.id === id)
  if (!node) return undefined
  const instance = expansion.instances.get(id)
  const title = instance ? instanceName(expansion, instance) : brickLabel(node, findBrick(catalogue, node.brick, node.version))
  return [...instancesAround(expansion, id).map((outer) => instanceName(expansion, outer)), title].join(' › ')
}
