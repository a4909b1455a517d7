import { bricks } from '../../../bricks'
import { SAMPLE_CONSUMERS, SAMPLE_JOB_ID } from '../../contracts/sample-addresses'
import { emptyGraph, type Graph, type GraphNode, graphSchema } from '../../workflow/graph/graph'

type Config = GraphNode['config']

const versionOf = (brick: string) => bricks.find(({ id }) => id === brick)?.version
const node = (id: string, brick: string, config: Config = {}) => ({
  id,
  brick,
  version: versionOf(brick),
  config,
  position: { x: 0, y: 0 },
})
const wire = (from: string, port: string, to: string, into: string) => ({ from: { node: from, port }, to: { node: to, port: into } })

const TRIGGERS = {
  functions: { source: 'return price(args[0])' },
  'any-api': { operator: SAMPLE_CONSUMERS.operator, jobId: SAMPLE_JOB_ID },
}

/**
 * A workflow that answers a request for ETH with the `price` of one source. With Functions, the lookup of another symbol is the error.
 * `trigger` overrides settings of the Request.
 */
export function priceAnswer(protocol: keyof typeof TRIGGERS, trigger: Config = {}): Graph {
  const isFunctions = protocol === 'functions'
  return graphSchema.parse({
    ...emptyGraph(),
    nodes: [
      node('trigger', 'request', { protocol, consumers: [SAMPLE_CONSUMERS.functions], ...TRIGGERS[protocol], ...trigger }),
      node('symbol', 'json-select', { path: isFunctions ? '$[0]' : '$.symbol', as: 'text' }),
      node('market', 'lookup', { table: { ETH: '/eth' } }),
      node('fetch', 'http-fetch', { url: 'https://api.example.com/eth' }),
      node('price', 'json-select', { path: '$.price', as: 'decimal' }),
      node('agree', 'median'),
      node('answer', 'answer', { protocol, decimals: 8 }),
      ...(isFunctions ? [node('unknown', 'on-failure')] : []),
    ],
    wires: [
      wire('trigger', isFunctions ? 'args' : 'params', 'symbol', 'json'),
      wire('symbol', 'value', 'market', 'value'),
      wire('market', 'value', 'fetch', 'path'),
      wire('fetch', 'body', 'price', 'json'),
      wire('price', 'value', 'agree', 'value'),
      wire('agree', 'value', 'answer', 'response'),
      wire('trigger', 'request', 'answer', 'request'),
      ...(isFunctions ? [wire('market', 'value', 'unknown', 'value'), wire('unknown', 'failure', 'answer', 'error')] : []),
    ],
  })
}

/** A workflow that answers the random requests of one consumer on a chain. */
export const randomAnswer = (chain = 'eip155:31337'): Graph =>
  graphSchema.parse({
    ...emptyGraph(),
    nodes: [node('trigger', 'random-request', { chain, consumers: [SAMPLE_CONSUMERS.vrf] }), node('answer', 'answer', { protocol: 'vrf' })],
    wires: [wire('trigger', 'request', 'answer', 'request')],
  })
