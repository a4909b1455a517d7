import { feedGraph } from '../runtime/testing/installation.fixture'
import type { Graph, PortRef } from '../workflow/graph/graph'

/** A graph with one trigger, and `feeds` copies of the other bricks of `feedGraph`. Each copy requests a URL of its own. */
export function manyFeedsGraph(origin: string, feeds: number): Graph {
  const graph = feedGraph(origin)
  const [trigger, ...bricks] = graph.nodes
  const copies = Array.from({ length: feeds }, (_, index) => {
    const rename = (ref: PortRef) => (ref.node === trigger?.id ? ref : { ...ref, node: `${ref.node}-${index}` })
    return {
      nodes: bricks.map(({ id, config, ...node }) => ({
        ...node,
        id: `${id}-${index}`,
        config: config.url ? { ...config, url: `${config.url}?feed=${index}` } : config,
      })),
      wires: graph.wires.map(({ from, to }) => ({ from: rename(from), to: rename(to) })),
    }
  })
  return {
    ...graph,
    nodes: [...graph.nodes.slice(0, 1), ...copies.flatMap(({ nodes }) => nodes)],
    wires: copies.flatMap(({ wires }) => wires),
  }
}
