import { type Graph, graphSchema } from '../../../workflow/graph/graph'

/** Names that are easily mistaken for something else. */
export const NAMES = ['__proto__', '42', '<b>c</b>'] as const
export const SHAPES = ['sources', 'list', 'fallback', 'oracle'] as const

const node = (id: string, brick: string, version: number, config = {}) => ({ id, brick, version, config, position: { x: 0, y: 0 } })
const end = (text: string) => ({ node: text.split('.')[0], port: text.split('.')[1] ?? 'value' })
const wire = (from: string, to: string) => ({ from: end(from), to: end(to) })
const confirmedAt = (index: number) => ({ value: { path: `$.p${index}`, as: 'decimal', type: 'number' } })
const range = { min: '500', max: '14000' }

/** A feed from three sources, in each way that it can be drawn. Source `n` is the field `pn` of the response from `urls[n]`. */
export function goldGraph(shape: (typeof SHAPES)[number], urls: readonly string[]): Graph {
  const branches = urls.flatMap((url, n) => [
    node(`fetch${n}`, 'http-fetch', 5, { url, retries: 0 }),
    node(`select${n}`, 'json-select', 5, { confirmed: confirmedAt(n) }),
    node(`bound${n}`, 'bound', 1, range),
  ])
  const wiresTo = (join: string) =>
    urls.flatMap((_, n) => [
      wire('start.run', `fetch${n}.run`),
      wire(`fetch${n}.body`, `select${n}.json`),
      wire(`select${n}`, `bound${n}`),
      wire(`bound${n}`, `${join}.value${n + 1}`),
    ])
  const sources = urls.map((url, n) => ({ name: NAMES[n], request: { url, retries: 0 }, confirmed: confirmedAt(n), guards: { range } }))
  const custom = urls.map((url, n) => ({ name: `api${n}`, url, path: `$.p${n}` }))
  const started = [wire('start.run', 'gold.run')]
  const { nodes, wires } = {
    sources: { nodes: [node('gold', 'sources', 3, { sources })], wires: started },
    oracle: {
      nodes: [node('gold', 'price-oracle', 6, { pair: 'XAU/USD', sources: [], custom, minSources: 2, retries: 0 })],
      wires: started,
    },
    fallback: { nodes: [...branches, node('gold', 'fallback', 1, { count: 3 })], wires: wiresTo('gold') },
    list: {
      nodes: [
        ...branches,
        node('merge', 'merge', 1, { give: 'list', count: 3 }),
        node('gold', 'list', 2, { operation: 'median', convention: 'mean-of-two', minItems: 2 }),
      ],
      wires: [...wiresTo('merge'), wire('merge', 'gold')],
    },
  }[shape]
  return graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Gold',
    nodes: [node('start', 'manual', 1), ...nodes, node('agree', 'median', 1), node('gate', 'deviation', 3), node('write', 'feed-write', 1)],
    wires: [
      ...wires,
      wire(shape === 'oracle' ? 'gold.price' : 'gold', 'agree'),
      wire('agree', 'gate'),
      wire('gate', 'write'),
      wire('gate.pass', 'write.run'),
    ],
    meta: {},
  })
}
