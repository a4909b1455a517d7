import { Fault } from '@/bricks/kit'
import { type Catalogue, expandGraph, type Graph, isOutdated, outermostId, upgradeGraph } from '@/engine/core'
import type { Edit } from './nodes'

/** Whether the brick with this id, which may be inside a custom brick, has an earlier version. */
export const isOutdatedNode = (graph: Graph, id: string, catalogue: Catalogue): boolean =>
  expandGraph(graph).graph.nodes.some((node) => node.id === id && isOutdated(node, catalogue))

/** Upgrades a brick, and so confirms its change. Returns undefined if its custom brick would have to be unpacked, and cannot be. */
export function upgradeBrick(graph: Graph, id: string, catalogue: Catalogue): Edit | undefined {
  try {
    const upgraded = upgradeGraph(graph, catalogue, [id])
    return { graph: upgraded, selection: [outermostId(expandGraph(upgraded), id)] }
  } catch (error) {
    if (error instanceof Fault) return undefined
    throw error
  }
}
