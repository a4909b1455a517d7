import { type Catalogue, expandGraph, findBrick, type Graph, type GraphNode, isCallOrMessageBrick } from '@/engine/core'
import { isPlaceholderBrick } from '../catalogue/brick-metadata'
import type { Edit } from '../edit/nodes'

/** Replaces the list of the calls whose frequency is still to be chosen. Returns the same graph if the list is unchanged. */
export function withUnanswered(graph: Graph, ids: readonly string[]): Graph {
  const { unanswered = [], ...meta } = graph.meta
  if (unanswered.length === ids.length && ids.every((id) => unanswered.includes(id))) return graph
  return { ...graph, meta: ids.length > 0 ? { ...meta, unanswered: [...ids] } : meta }
}

/**
 * Opens the question for each call or message that an edit adds and selects, and closes it for bricks that are gone. A copy is asked too,
 * because it may have left its Only once behind. A whole workflow that is put on an empty canvas already says how often its calls happen.
 */
export function trackUnanswered(before: Graph, { graph, selection = [] }: Edit, catalogue: Catalogue): Graph {
  const isOpened = before.nodes.length === 0 && selection.length > 1
  const isAdded = (id: string) => !isOpened && selection.includes(id) && !expandGraph(before).graph.nodes.some((node) => node.id === id)
  const isTracked = ({ id }: GraphNode) => graph.meta.unanswered?.includes(id) || isAdded(id)
  function mayBeAsked(node: GraphNode): boolean {
    const brick = findBrick(catalogue, node.brick, node.version)
    if (!brick) return false
    return isPlaceholderBrick(brick) ? brick.kind === 'settle' || brick.kind === 'effect' : isCallOrMessageBrick(brick)
  }
  return withUnanswered(
    graph,
    graph.nodes.filter((node) => isTracked(node) && mayBeAsked(node)).map(({ id }) => id),
  )
}

/** Merges the open questions of two edits of one graph. A question that either has answered is closed. */
export function mergeUnanswered({ base, mine, theirs }: Readonly<Record<'base' | 'mine' | 'theirs', Graph>>): string[] {
  const isOpenIn = ({ meta }: Graph, id: string) => meta.unanswered?.includes(id) ?? false
  const ids = new Set([...(mine.meta.unanswered ?? []), ...(theirs.meta.unanswered ?? [])])
  return [...ids].filter((id) => !isOpenIn(base, id) || (isOpenIn(mine, id) && isOpenIn(theirs, id)))
}
