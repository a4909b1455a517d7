import type { Brick } from '../../../../bricks/kit'
import { isRecord } from '../../../../bricks/kit/json/is-record'
import { type Catalogue, findBrick } from '../../compile/catalogue'
import type { Graph, GraphNode } from '../../graph/graph'
import { valueAt } from '../../graph/settings-path'
import { downstreamOf } from '../find-reader'
import { findProposed, heldRangeOf, withoutHold } from './proposed-hold'

const entriesOf = ({ config: { sources } }: GraphNode) => (Array.isArray(sources) ? sources : [])

/** Returns the brick that applies the proposed range of a brick that lists sources: that brick itself, or the Jump limit after it. */
function guardOf(graph: Graph, node: GraphNode): GraphNode | undefined {
  if (entriesOf(node).some((entry) => valueAt(entry, ['guards', 'proposedRange']) !== undefined)) return node
  return entriesOf(node).length > 0 && heldRangeOf(graph, node.id) ? findProposed(graph, node.id) : undefined
}

/** Returns the definitions of the bricks that a brick’s value reaches. */
function readersOf(graph: Graph, { id }: GraphNode, catalogue: Catalogue): Brick[] {
  const dataFlow = { ...graph, wires: graph.wires.filter(({ to }) => to.port !== 'run') }
  return downstreamOf(dataFlow, id).flatMap(({ brick, version }) => findBrick(catalogue, brick, version) ?? [])
}

/** Returns the bricks that list sources, and whose value must pass a proposed range to reach a brick such as Condition. */
function testedProposals(graph: Graph, catalogue: Catalogue): GraphNode[] {
  return graph.nodes.filter((node) => {
    const guard = guardOf(graph, node)
    return guard !== undefined && readersOf(graph, guard, catalogue).some(({ flow }) => flow?.testsValue)
  })
}

/**
 * Removes the proposed range of each value that an edit has put before a Condition or Switch. Such a range is a guess from the values of
 * one day, whereas a condition usually waits for an unusual one. Ranges that the user has typed stay, and so does a feed’s
 * refusal of 0 and negative values.
 */
export function dropTestedRanges(before: Graph, after: Graph, catalogue: Catalogue): Graph {
  const tested = testedProposals(after, catalogue)
  if (tested.length === 0) return after
  const earlier = new Set(testedProposals(before, catalogue).map(({ id }) => id))
  return tested.filter(({ id }) => !earlier.has(id)).reduce((graph, node) => withoutProposedRange(graph, node, catalogue), after)
}

function withoutProposedRange(graph: Graph, node: GraphNode, catalogue: Catalogue): Graph {
  const writesFeed = readersOf(graph, node, catalogue).some(({ settle }) => settle?.feed)
  // When a range moves into a hold, `positive` takes its place in the entries.
  const proposed = heldRangeOf(graph, node.id) && !writesFeed ? ['proposedRange', 'positive'] : ['proposedRange']
  const sources = entriesOf(node).map((entry) => {
    if (!isRecord(entry) || !isRecord(entry.guards)) return entry
    const guards = Object.fromEntries(Object.entries(entry.guards).filter(([name]) => !proposed.includes(name)))
    const staysPositive = writesFeed && Number(valueAt(entry, ['guards', 'proposedRange', 'min'])) > 0
    return { ...entry, guards: staysPositive ? { ...guards, positive: true } : guards }
  })
  const { nodes, ...rest } = withoutHold(graph, node.id)
  return { ...rest, nodes: nodes.map((each) => (each.id === node.id ? { ...each, config: { ...each.config, sources } } : each)) }
}
