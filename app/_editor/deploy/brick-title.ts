import { type Catalogue, expandGraph, findBrick, findDefinition, type Graph, instancesAround } from '@/engine/core'

/** A brick’s title, after the names of the custom bricks that contain it: “Guarded price › Bound”. `id` may be an expanded id. */
export function brickTitle(graph: Graph, catalogue: Catalogue, id: string | undefined): string | undefined {
  if (id === undefined) return undefined
  const expansion = expandGraph(graph)
  const node = expansion.instances.get(id)?.node ?? expansion.graph.nodes.find((one) => one.id === id)
  if (!node) return undefined
  return [...instancesAround(expansion, id).map((instance) => instance.node), node]
    .map(
      (one) =>
        expansion.parents.get(one.id)?.rows?.get(one.id)?.key ??
        findDefinition(graph.meta.definitions, one)?.name ??
        findBrick(catalogue, one.brick, one.version)?.title ??
        one.brick,
    )
    .join(' › ')
}
