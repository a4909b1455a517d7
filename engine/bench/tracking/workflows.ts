import { buildGuidedFeed } from '../../../app/_editor/empty/guided-feed.fixture'
import priceTemplate from '../../../public/templates/eth-usd-feed.json'
import { guardedGraph } from '../../runtime/testing/installation.fixture'
import { type Graph, type GraphNode, graphSchema, type PortRef } from '../../workflow/graph/graph'
import { THRESHOLD_PERCENT } from './measure'
import { DECIMALS } from './plain-script'

/** One request for all prices, and then JSON select → Median → Deviation → Feed write for each pair. */
export function pairsGraph(origin: string, pairs: number): Graph {
  const graph = guardedGraph(origin, { brick: 'interval', config: {} })
  const isShared = (id: string) => id === 'start' || id === 'fetch'
  const copies = Array.from({ length: pairs }, (_, pair) => {
    const idOf = (id: string) => (isShared(id) ? id : `${id}-${pair}`)
    const rename = (ref: PortRef) => ({ ...ref, node: idOf(ref.node) })
    const changes: Record<string, object> = {
      select: { config: { path: `$.prices[${pair}]`, as: 'decimal' } },
      guard: { version: 2, config: { percent: `${THRESHOLD_PERCENT}`, heartbeatMs: 3_600_000 } },
      write: { config: { decimals: DECIMALS, description: `Pair ${pair}` } },
    }
    const isNew = (id: string) => pair === 0 || !isShared(id)
    return {
      nodes: graph.nodes.filter(({ id }) => isNew(id)).map((node) => ({ ...node, ...changes[node.id], id: idOf(node.id) })),
      wires: graph.wires.filter(({ to }) => isNew(to.node)).map(({ from, to }) => ({ from: rename(from), to: rename(to) })),
    }
  })
  return { ...graph, nodes: copies.flatMap(({ nodes }) => nodes), wires: copies.flatMap(({ wires }) => wires) }
}

/** The template “ETH/USD feed”, with a custom source in place of each exchange. */
function templateGraph(urls: readonly string[]): Graph {
  const graph = graphSchema.parse(priceTemplate)
  const markets = { sources: [], custom: urls.map((url, at) => ({ name: `market-${at}`, url })) }
  const nodes = graph.nodes.map((node) => (node.brick === 'price-oracle' ? { ...node, config: { ...node.config, ...markets } } : node))
  return { ...graph, nodes }
}

/** The workflows that the product proposes for a price, with all their guards. */
export const PROPOSED_FEEDS = [
  { name: 'guide', markets: 3, build: (urls: readonly string[]) => buildGuidedFeed('TKN / USD', urls) },
  { name: 'template', markets: 6, build: templateGraph },
]

/** Replaces a graph’s schedule with an Interval that has these settings. */
export const withInterval = (graph: Graph, config: GraphNode['config']): Graph => ({
  ...graph,
  nodes: graph.nodes.map((node) => (['cron', 'interval'].includes(node.brick) ? { ...node, brick: 'interval', version: 1, config } : node)),
})
