import { type Confirmed, confirmedSchema } from '../../../bricks/kit/confirmed/schema'
import { COMBINATIONS, type Combination } from '../../../bricks/kit/sources/combine-rows'
import type { Graph, GraphNode, PortRef } from '../graph/graph'
import { type ConfirmedSource, READERS } from './draw-sources'

/** A reader in a graph, with the bricks around it that belong to its source. */
export interface ReaderInGraph {
  node: GraphNode
  format: ConfirmedSource['format']
  confirmed: Confirmed | undefined
  /** The HTTP fetch whose response it reads, and the input to which that response is wired. */
  fetch: { node: GraphNode; to: PortRef } | undefined
  /** The List that combines its rows, if nothing else reads them. */
  list: { node: GraphNode; combine: Combination } | undefined
  /** The guards that its value already passes. */
  maxAge: GraphNode | undefined
  bound: GraphNode | undefined
}

const FORMATS = ['json', 'csv', 'xml'] as const

/** Returns the bricks to which an output is wired. */
export const consumersOf = ({ nodes, wires }: Graph, { node, port }: PortRef): GraphNode[] =>
  nodes.filter(({ id }) => wires.some(({ from, to }) => from.node === node && from.port === port && to.node === id))

/** Describes the CSV, XML or JSON select brick with this id. Returns undefined for any other id. */
export function findReader(graph: Graph, id: string): ReaderInGraph | undefined {
  const node = graph.nodes.find((each) => each.id === id)
  const format = FORMATS.find((each) => READERS[each].brick === node?.brick)
  if (!node || !format) return undefined
  const sourceOf = (to: PortRef) => {
    const wire = graph.wires.find((each) => each.to.node === to.node && each.to.port === to.port)
    return graph.nodes.find((each) => each.id === wire?.from.node)
  }
  // Max age may check the whole response on its way to the reader.
  const input = { node: id, port: READERS[format].input }
  const before = sourceOf(input)
  const ageBefore = before?.brick === 'max-age' ? before : undefined
  const to = ageBefore ? { node: ageBefore.id, port: 'value' } : input
  const fetch = sourceOf(to)

  const [next, other] = consumersOf(graph, { node: id, port: 'value' })
  const combine = next?.brick === 'list' && !other ? COMBINATIONS.find((each) => each === (next.config.operation ?? 'mean')) : undefined
  const enabled = (nodes: readonly (GraphNode | undefined)[], brick: string) =>
    nodes.find((each) => each?.brick === brick && !each.disabled)
  return {
    node,
    format,
    confirmed: confirmedSchema.safeParse(node.config.confirmed).data,
    fetch: fetch?.brick === 'http-fetch' ? { node: fetch, to } : undefined,
    list: next && combine && { node: next, combine },
    // After a Merge, Max age sees several sources, and so does not check this one.
    maxAge: enabled([ageBefore, ...downstreamOf(graph, id, ({ brick }) => brick !== 'merge')], 'max-age'),
    bound: enabled(downstreamOf(graph, id), 'bound'),
  }
}

/** Returns the bricks that depend on a brick, the nearest first. The search does not pass those that `passes` rejects. */
export function downstreamOf({ nodes, wires }: Graph, id: string, passes = (_: GraphNode) => true): GraphNode[] {
  const byId = new Map(nodes.map((node) => [node.id, node]))
  const reached = new Set([id])
  for (const each of reached)
    for (const { from, to } of wires) {
      const node = from.node === each ? byId.get(to.node) : undefined
      if (node && passes(node)) reached.add(node.id)
    }
  return [...reached].slice(1).flatMap((each) => byId.get(each) ?? [])
}
