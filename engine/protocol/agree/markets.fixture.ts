import { EQUITIES, marketSource } from '../../../bricks/kit/hours/markets.fixture'
import { graphOf, type Nodes } from '../../analysis/stress/stress.fixture'
import type { Graph } from '../../workflow/graph/graph'

const SOURCES = {
  stock: marketSource('stock', { openingHours: EQUITIES }),
  coin: marketSource('coin', {}),
  flagged: marketSource('flagged', {}, { when: { '$.market': 'open' } }),
}

/** The Sources brick of a market. `stock` has opening hours, `flagged` has a condition, and `coin` has neither. */
export const sourcesOf = (name: keyof typeof SOURCES): Nodes[string] => ['sources', { sources: [SOURCES[name]] }]

/** A workflow that runs every minute, with Sources, a Median, a Deviation and a feed for each market. `nodes` and `wires` are added. */
export function marketsGraph(names: (keyof typeof SOURCES)[], nodes: Nodes = {}, wires = ''): Graph {
  const rows = names.flatMap((name): [string, Nodes[string]][] => [
    [`${name}-sources`, sourcesOf(name)],
    [name, ['median']],
    [`${name}-gate`, ['deviation', { heartbeatMs: 3_600_000 }]],
    [`${name}-feed`, ['feed-write', { decimals: 0, description: name }]],
  ])
  const row = 'trigger.run>@-sources.run @-sources.value>@.value @.value>@-gate.value @-gate.value>@-feed.value @-gate.pass>@-feed.run'
  const all = [...names.map((name) => row.replaceAll('@', name)), wires].join(' ').trim()
  return graphOf({ trigger: ['cron', { punctual: true }], ...Object.fromEntries(rows), ...nodes }, all)
}
