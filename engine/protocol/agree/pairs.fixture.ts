import { graphOf, type Nodes } from '../../analysis/stress/stress.fixture'
import type { Graph } from '../../workflow/graph/graph'

export const PAIRS = ['btc', 'eth', 'sol']

/**
 * A workflow with an optional Median, a Deviation and a feed for each pair, whose price comes from `origin/PAIR`. `nodes` and `wires` are
 * added to it, as in `graphOf`.
 */
export function pairsGraph({ pairs = PAIRS, origin = 'https://prices.test', nodes = {} as Nodes, wires = '' } = {}): Graph {
  const pairNodes = pairs.flatMap((pair): [string, Nodes[string]][] => [
    [`${pair}-fetch`, ['http-fetch', { url: `${origin}/${pair}`, retries: 0 }]],
    [`${pair}-select`, ['json-select', { path: '$.price', as: 'decimal' }]],
    [pair, ['median', { optional: true }]],
    [`${pair}-gate`, ['deviation']],
    [`${pair}-feed`, ['feed-write', { decimals: 2, description: `${pair.toUpperCase()}/USD` }]],
  ])
  const chain = 'trigger.run>@-fetch.run @-fetch.body>@-select.json @-select.value>@.value @.value>@-gate.value'
  const pairWires = pairs.map((pair) => `${chain} @-gate.value>@-feed.value @-gate.pass>@-feed.run`.replaceAll('@', pair))
  return graphOf({ ...Object.fromEntries(pairNodes), ...nodes }, `${pairWires.join(' ')} ${wires}`.trim())
}
