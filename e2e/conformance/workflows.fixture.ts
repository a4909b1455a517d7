// The scenarios’ workflows. They use the newest version of each brick, and leave finality at its default.
import type { Hex } from 'viem'
import { bricks } from '../../bricks'
import functionsTemplate from '../../public/templates/functions-request.json'

type Node = [id: string, brick: string, config?: object]

/** Builds a graph file. A wire is written as `node.output node.input`. */
function graphOf(name: string, nodes: Node[], wires: string[], targets: Record<string, { chain: string; contract: string }[]> = {}) {
  const versionOf = (brick: string) => Math.max(...bricks.filter(({ id }) => id === brick).map(({ version }) => version))
  return {
    format: 'phat.graph/1',
    name,
    nodes: nodes.map(([id, brick, config = {}]) => ({ id, brick, version: versionOf(brick), config, position: { x: 0, y: 0 } })),
    wires: wires
      .map((wire) => wire.split(/[. ]/))
      .map(([source, output, target, input]) => ({ from: { node: source, port: output }, to: { node: target, port: input } })),
    meta: { summary: '', tags: [], targets },
  }
}

const priceNodes = (url: string): Node[] => [
  ['fetch', 'http-fetch', { url }],
  ['select', 'json-select', { path: '$.price', as: 'decimal', unit: 'USD' }],
  ['agree', 'median'],
]
const PRICE_WIRES = ['start.run fetch.run', 'fetch.body select.json', 'select.value agree.value']

/** Writes a price to `count` feeds: in every run, or with `hasDeviation` whenever it has moved. */
export function feedsGraph(chain: string, url: string, { count = 1, everyMs = 10_000, hasDeviation = false } = {}) {
  const ids = Array.from({ length: count }, (_, index) => `feed${index}`)
  const feeds = ids.map((id): Node => [id, 'feed-write', { decimals: 8, description: `${id} / USD` }])
  const deviation: Node[] = hasDeviation ? [['moved', 'deviation', { percent: '0.5', heartbeatMs: 3_600_000 }]] : []
  const wires = hasDeviation
    ? ['agree.value moved.value', ...ids.flatMap((id) => [`moved.value ${id}.value`, `moved.pass ${id}.run`])]
    : ids.map((id) => `agree.value ${id}.value`)
  return graphOf(
    'Feeds',
    [['start', 'interval', { everyMs }], ...priceNodes(url), ...deviation, ...feeds],
    [...PRICE_WIRES, ...wires],
    Object.fromEntries(ids.map((id) => [id, [{ chain, contract: 'feed' }]])),
  )
}

/** Fills each order of a desk. With `readsChain`, the order’s id comes from the desk’s state at the event’s block. */
export function ordersGraph(chain: string, contract: Hex, { readsChain = false } = {}) {
  const read: Node[] = [
    ['read', 'evm-read', { chain, mode: 'call', contract, function: 'lastOrder() returns (uint256)' }],
    ['agree', 'median'],
  ]
  return graphOf(
    'Orders',
    [
      ['start', 'chain-event', { chain, contract, event: 'Ordered(uint256 id)' }],
      ...(readsChain ? read : []),
      ['write', 'contract-write', { signature: 'fill(uint256 id)' }],
    ],
    readsChain ? ['start.run read.run', 'read.value agree.value', 'agree.value write.id'] : ['start.id write.id'],
    { write: [{ chain, contract }] },
  )
}

/** Answers the sample Functions consumer with a price. */
export const functionsGraph = (chain: string, url: string, consumer: Hex) =>
  graphOf(
    'Functions',
    [
      ['start', 'request', { ...functionsTemplate.nodes[0]?.config, chain, consumers: [consumer] }],
      ...priceNodes(url),
      ['answer', 'answer', { protocol: 'functions', decimals: 8 }],
    ],
    [...PRICE_WIRES, 'agree.value answer.response', 'start.request answer.request'],
  )

export const vrfGraph = (chain: string, consumer: Hex) =>
  graphOf(
    'VRF',
    [
      ['start', 'random-request', { chain, consumers: [consumer] }],
      ['answer', 'answer', { protocol: 'vrf' }],
    ],
    ['start.request answer.request'],
  )
