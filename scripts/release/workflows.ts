import type { Graph, Json } from '../../engine/sdk'
import { LOCAL_CHAIN } from './throwaway'

// The workflows of a recorded installation. They name brick versions of 0.2.0, which every later release still runs.
const TICKER_URL = 'https://market.demo.invalid/coinbase/products/ETH-USD/ticker'

type Step = [id: string, brick: string, version: number, config?: Record<string, Json>]

/** Builds nodes and wires. A wire is written as `node.port > node.port`. */
function draw(steps: Step[], wires: string[]) {
  const endOf = (text = '') => ({ node: text.split('.')[0] ?? '', port: text.split('.')[1] ?? '' })
  return {
    nodes: steps.map(([id, brick, version, config = {}], index) => ({ id, brick, version, config, position: { x: 288 * index, y: 0 } })),
    wires: wires.map((wire) => wire.split(' > ')).map(([from, to]) => ({ from: endOf(from), to: endOf(to) })),
  }
}

const CHECKED_PRICE: NonNullable<Graph['meta']['definitions']>[number] = {
  id: 'custom:checked-price',
  version: 1,
  name: 'Checked price',
  icon: 'code',
  help: 'Fetches a ticker, and rejects a price outside its limits.',
  parameters: [{ name: 'url', label: 'Ticker URL', type: 'text', default: TICKER_URL, settings: [{ node: 'fetch', path: ['url'] }] }],
  inputs: [{ name: 'run', label: 'Run', type: 'signal', to: [{ node: 'fetch', port: 'run' }] }],
  outputs: [{ name: 'value', label: 'Price', type: 'decimal', from: { node: 'limits', port: 'value' } }],
  ...draw(
    [
      ['fetch', 'http-fetch', 3, { url: TICKER_URL }],
      ['select', 'json-select', 3, { path: '$.price', as: 'decimal', unit: 'USD' }],
      ['limits', 'bound', 1, { min: '100', max: '90000' }],
    ],
    ['fetch.body > select.json', 'select.value > limits.value'],
  ),
  targets: {},
}

function graphOf(name: string, steps: Step[], wires: string[], meta: Partial<Graph['meta']> = {}): Graph {
  const usesCustomBrick = steps.some(([, brick]) => brick === CHECKED_PRICE.id)
  const targets = steps.some(([id]) => id === 'feed') ? { feed: [{ chain: LOCAL_CHAIN, contract: 'feed' }] } : {}
  return {
    format: usesCustomBrick ? 'phat.graph/2' : 'phat.graph/1',
    name,
    ...draw(steps, wires),
    meta: { summary: '', tags: [], targets, ...(usesCustomBrick && { definitions: [CHECKED_PRICE] }), ...meta },
  }
}

const FEED: Step = ['feed', 'feed-write', 1, { decimals: 8, description: 'ETH / USD' }]
const PRICE: Step[] = [
  ['trigger', 'manual', 1],
  ['price', CHECKED_PRICE.id, 1],
  ['agree', 'median', 1, { maxDispersion: '3' }],
]
const PRICE_WIRES = ['trigger.run > price.run', 'price.value > agree.value']

export const customBrickFile = graphOf('Checked price', [['checked-price', CHECKED_PRICE.id, 1]], [])

export const feed = graphOf('Feed with two versions', [...PRICE, FEED], [...PRICE_WIRES, 'agree.value > feed.value'], {
  parameters: [
    { name: 'tolerance', label: 'Tolerance', type: 'decimal', default: '3', settings: [{ node: 'agree', path: ['maxDispersion'] }] },
  ],
})

/** A feed of the sum of all prices so far, which it keeps as state. */
export const sum = (name: string) =>
  graphOf(
    name,
    [...PRICE, ['sum', 'counter', 1, { count: 'sum' }], FEED],
    [...PRICE_WIRES, 'agree.value > sum.value', 'sum.value > feed.value'],
  )

export const webhook = graphOf(
  'Webhook with a secret',
  [['trigger', 'webhook', 2, { auth: 'hmac', trustGateway: true, payload: 'fields', fields: { price: 'decimal(USD)' } }], FEED],
  ['trigger.price > feed.value'],
)

/** Calls a function that `contract` does not have. */
export const revertingCall = (contract: string) =>
  graphOf(
    'Call that reverts',
    [...PRICE, ['write', 'contract-write', 3, { mode: 'function', signature: 'noSuchFunction(uint256 price)', decimalsOf: { price: 8 } }]],
    [...PRICE_WIRES, 'agree.value > write.price'],
    { targets: { write: [{ chain: LOCAL_CHAIN, contract }] } },
  )
