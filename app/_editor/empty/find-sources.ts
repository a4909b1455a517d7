import { type Confirmed, confirmedSchema } from '@/bricks/kit/confirmed/schema'
import type { Graph, GraphNode, PortRef } from '@/engine/core'

/** A confirmed source whose value reaches the agreement. */
export interface FoundSource {
  fetch: GraphNode
  reader: GraphNode
  confirmed: Confirmed
  /** The bricks between the reader and the median over sources, or the agreement. */
  after: GraphNode[]
}

/** The sources of a workflow. `values` has one output for each, also for those that are not confirmed. */
export interface FoundSources {
  agreement: GraphNode
  values: [PortRef, ...PortRef[]]
  sources: [FoundSource, ...FoundSource[]]
  /** The bricks that take the median over several sources. */
  median: { merge: GraphNode; list: GraphNode } | undefined
}

const AGREEMENTS = ['median', 'mean-trimmed', 'identical']

const inputsOf = ({ wires }: Graph, id: string): PortRef[] =>
  wires
    .filter(({ to }) => to.node === id && to.port !== 'run' && to.port !== 'time')
    .sort((a, b) => a.to.port.localeCompare(b.to.port))
    .map(({ from }) => from)
const nodeAt = ({ nodes }: Graph, port: PortRef | undefined) => nodes.find(({ id }) => id === port?.node)

/** Finds the first agreement that a confirmed source reaches. The guide keeps no state of its own, so undo and other edits cannot confuse it. */
export function findSources(graph: Graph): FoundSources | undefined {
  for (const agreement of graph.nodes.filter(({ brick }) => AGREEMENTS.includes(brick))) {
    const list = nodeAt(graph, inputsOf(graph, agreement.id)[0])
    const merge = list?.brick === 'list' && list.config.operation === 'median' ? nodeAt(graph, inputsOf(graph, list.id)[0]) : undefined
    const median = list && merge?.brick === 'merge' ? { merge, list } : undefined
    const values = inputsOf(graph, (median?.merge ?? agreement).id)
    const [first, ...others] = values.flatMap((value) => sourceOf(graph, value) ?? [])
    if (first && values[0]) return { agreement, values: [values[0], ...values.slice(1)], sources: [first, ...others], median }
  }
  return undefined
}

function sourceOf(graph: Graph, value: PortRef): FoundSource | undefined {
  const after: GraphNode[] = []
  for (let node = nodeAt(graph, value); node && !after.includes(node); ) {
    const before = nodeAt(graph, inputsOf(graph, node.id)[0])
    const confirmed = node.config.confirmed === undefined ? undefined : confirmedSchema.safeParse(node.config.confirmed).data
    if (confirmed) return before?.brick === 'http-fetch' ? { fetch: before, reader: node, confirmed, after } : undefined
    after.unshift(node)
    node = before
  }
  return undefined
}
