import { bricks } from '../../../bricks'
import { type Graph, graphSchema } from '../graph/graph'
import { catalogueOf, newestBrick } from './catalogue'

export const catalogue = catalogueOf(bricks)
export type Node = [id: string, brick: string, config?: Record<string, unknown>]

/** Builds a workflow in which the brick `one` agrees on a text from an API. Wires are written as `from.port to.port`. */
export function pickedGraph(nodes: readonly Node[], wires: readonly string[], agree = 'pick-one'): Graph {
  const all: Node[] = [
    ['tick', 'cron', { expression: '* * * * *' }],
    ['fetch', 'http-fetch', { url: 'https://api.example.com/proof' }],
    ['select', 'json-select', { path: '$.proof', as: 'text' }],
    ['one', agree],
    ...nodes,
  ]
  const end = (text = '') => ({ node: text.split('.')[0], port: text.split('.')[1] })
  return graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Proof',
    nodes: all.map(([id, brick, config = {}]) => ({
      id,
      brick,
      version: newestBrick(catalogue, brick)?.version,
      config,
      position: { x: 0, y: 0 },
    })),
    wires: ['tick.run fetch.run', 'fetch.body select.json', 'select.value one.value', ...wires].map((wire) => {
      const [from, to] = wire.split(' ')
      return { from: end(from), to: end(to) }
    }),
    meta: {},
  })
}

/** A Contract write with the id `write`, and with fixed values for some parameters. */
export const call = (signature: string, $inputs = {}): Node => ['write', 'contract-write', { signature, $inputs }]

/** A Script with the id `script`, which takes a text at `text`. */
export const script = (output: string, brick = 'script'): Node => [
  'script',
  brick,
  { code: 'function main() {}', inputs: { text: 'text' }, output },
]
