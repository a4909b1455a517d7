import { isRecord } from '../../../../bricks/kit/json/is-record'
import { type Catalogue, findBrick } from '../../compile/catalogue'
import type { Graph, GraphNode } from '../../graph/graph'
import { valueAt } from '../../graph/settings-path'
import { downstreamOf } from '../find-reader'
import { heldRangeOf, withoutHold } from './proposed-hold'

const entriesOf = ({ config: { sources } }: GraphNode) => (Array.isArray(sources) ? sources : [])

const hasProposedRange = (graph: Graph, node: GraphNode): boolean =>
  entriesOf(node).some((entry) => valueAt(entry, ['guards', 'proposedRange']) !== undefined) || heldRangeOf(graph, node.id) !== undefined

/** Returns the bricks that list sources, have a proposed range, and whose value a brick such as Condition tests. */
function testedProposals(graph: Graph, catalogue: Catalogue): GraphNode[] {
  const dataFlow = { ...graph, wires: graph.wires.filter(({ to }) => to.port !== 'run') }
  const testsValue = ({ brick, version }: GraphNode) => findBrick(catalogue, brick, version)?.flow?.testsValue !== undefined
  return graph.nodes.filter(
    (node) => entriesOf(node).length > 0 && hasProposedRange(graph, node) && downstreamOf(dataFlow, node.id).some(testsValue),
  )
}

/**
 * Removes the proposed range of each value that an edit has put before a Condition or Switch. Such a range is a guess from the values of
 * one day, whereas a condition usually waits for an unusual one. Ranges that the user has typed stay.
 */
export function dropTestedRanges(before: Graph, after: Graph, catalogue: Catalogue): Graph {
  const tested = testedProposals(after, catalogue)
  if (tested.length === 0) return after
  const earlier = new Set(testedProposals(before, catalogue).map(({ id }) => id))
  return tested.filter(({ id }) => !earlier.has(id)).reduce(withoutProposedRange, after)
}

function withoutProposedRange(graph: Graph, node: GraphNode): Graph {
  // When a range moves into a hold, `positive` takes its place in the entries.
  const proposed = heldRangeOf(graph, node.id) ? ['proposedRange', 'positive'] : ['proposedRange']
  const sources = entriesOf(node).map((entry) => {
    if (!isRecord(entry) || !isRecord(entry.guards)) return entry
    return { ...entry, guards: Object.fromEntries(Object.entries(entry.guards).filter(([name]) => !proposed.includes(name))) }
  })
  const { nodes, ...rest } = withoutHold(graph, node.id)
  return { ...rest, nodes: nodes.map((each) => (each.id === node.id ? { ...each, config: { ...each.config, sources } } : each)) }
}
