import { bricks } from '../../../../bricks'
import { GRAPH_FORMAT, type Graph, graphSchema } from '../../graph/graph'

/** A brick with its settings, and its inputs as `node.port`. */
export type Drawn = [brick: string, config: object, inputs: Record<string, string>, version?: number | undefined]

export const oracle = (pair: string): Drawn => [
  'price-oracle',
  { pair, sources: ['coinbase', 'kraken', 'bitstamp'], minSources: 2 },
  { run: 'start.run' },
]

/** A Sources brick with one independent source for each of `guards`. */
export function sources(unit: string, guards: object[] = [{}, {}, {}], version?: number): Drawn {
  const confirmed = { value: { path: '$.price', as: 'decimal', unit } }
  const list = guards.map((own, at) => ({ name: `API ${at}`, request: { url: `https://api${at}.com/price` }, confirmed, guards: own }))
  return ['sources', { sources: list }, { run: 'start.run' }, version]
}

/** A workflow that agrees on the output `value` of the bricks in `head`, and writes it to a feed. */
export function feedOf(description: string, head: Record<string, Drawn>, value: string): Graph {
  const all = Object.entries<Drawn>({
    start: ['cron', { expression: '*/15 * * * *' }, {}],
    ...head,
    agree: ['median', {}, { value }],
    moved: ['deviation', { heartbeatMs: 3_600_000 }, { value: 'agree.value' }],
    feed: ['feed-write', { description }, { value: 'moved.value', run: 'moved.pass' }],
  })
  const newest = (brick: string) => Math.max(...bricks.filter(({ id }) => id === brick).map(({ version }) => version))
  return graphSchema.parse({
    format: GRAPH_FORMAT,
    name: description || 'Feed',
    meta: { summary: '', tags: [], targets: {} },
    nodes: all.map(([id, [brick, config, , version = newest(brick)]], at) => ({
      id,
      brick,
      version,
      config,
      position: { x: at * 320, y: 0 },
    })),
    wires: all.flatMap(([node, [, , inputs]]) =>
      Object.entries(inputs).map(([port, from]) => ({ from: { node: from.split('.')[0], port: from.split('.')[1] }, to: { node, port } })),
    ),
  })
}
