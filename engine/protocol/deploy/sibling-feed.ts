import type { BundleContent } from '../../workflow/bundle/bundle'
import { expandGraph, outermostId } from '../../workflow/graph/custom/expand'
import type { Graph } from '../../workflow/graph/graph'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { DeploymentTerms } from './act'

type Settlement = BundleContent['settlements'][number]
type Targets = DeploymentTerms['targets']

/**
 * Finds the running feed write whose chains a feed write gets if an upgrade adds it, as with a new row of a table. Both are in the same
 * custom brick, and the graph gives them the same targets.
 */
export function findSiblingFeed<Point extends Settlement>(
  graph: Graph,
  settlements: readonly Point[],
  added: Point,
  signed: Targets,
): Point | undefined {
  if (!added.feed || ownEntryOf(signed, added.node)) return undefined
  const expansion = expandGraph(graph)
  const placeOf = ({ node }: Settlement) =>
    JSON.stringify([outermostId(expansion, node), ownEntryOf(expansion.graph.meta.targets, node) ?? []])
  const place = placeOf(added)
  return settlements.find((point) => point.feed && ownEntryOf(signed, point.node)?.every(isFeed) && placeOf(point) === place)
}

const isFeed = ({ contract, feed }: Targets[string][number]): boolean => contract === 'feed' || feed === true

/** Returns a new feed on each chain of `targets`. */
export const newFeedsOn = (targets: readonly { chain: string }[]): Targets[string] =>
  [...new Set(targets.map(({ chain }) => chain))].map((chain) => ({ chain, contract: 'feed' }))
