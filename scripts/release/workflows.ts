import type { Graph, Json } from '../../engine/sdk'
import { publicKeyOf } from './owner-actions'
import { LOCAL_CHAIN, THROWAWAY } from './throwaway'

// The workflows of a recorded installation. They name brick versions of 0.3.0 or earlier, which every later release migrates.
const TICKER_URL = 'https://market.demo.invalid/coinbase/products/ETH-USD/ticker'
const PRIVATE_URL = 'https://market.demo.invalid/private/eth-usd'

export type Step = [id: string, brick: string, version: number, config?: Record<string, Json>]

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

export function graphOf(name: string, steps: Step[], wires: string[], meta: Partial<Graph['meta']> = {}): Graph {
  const usesCustomBrick = steps.some(([, brick]) => brick === CHECKED_PRICE.id)
  const targets = steps.some(([id]) => id === 'feed') ? { feed: [{ chain: LOCAL_CHAIN, contract: 'feed' }] } : {}
  return {
    format: usesCustomBrick ? 'phat.graph/2' : 'phat.graph/1',
    name,
    ...draw(steps, wires),
    meta: { summary: '', tags: [], targets, ...(usesCustomBrick && { definitions: [CHECKED_PRICE] }), ...meta },
  }
}

export const FEED: Step = ['feed', 'feed-write', 1, { decimals: 8, description: 'ETH / USD' }]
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

export const signedWebhook = (fields: Record<string, string>, config: Record<string, Json> = {}): Step => [
  'trigger',
  'webhook',
  2,
  { auth: 'ed25519', publicKey: publicKeyOf(THROWAWAY.sender).slice(2), payload: 'fields', fields, ...config },
]

/** Calls `contract` once for each order. */
export const orders = (name: string, contract: string) =>
  graphOf(
    name,
    [
      signedWebhook({ id: 'decimal' }),
      ['dedupe', 'dedupe', 2],
      ['pay', 'contract-write', 4, { mode: 'function', signature: 'pay(uint256 id)' }],
    ],
    ['trigger.id > dedupe.value', 'dedupe.value > pay.id'],
    { targets: { pay: [{ chain: LOCAL_CHAIN, contract }] } },
  )

export const sumOfMessages = (name: string, max = '1000') =>
  graphOf(
    name,
    [signedWebhook({ price: 'decimal(USD)' }), ['limits', 'bound', 1, { min: '1', max }], ['sum', 'counter', 1, { count: 'sum' }], FEED],
    ['trigger.price > limits.value', 'limits.value > sum.value', 'sum.value > feed.value'],
  )

export const heldPrice = graphOf(
  'Held price',
  [signedWebhook({ price: 'decimal(USD)' }), ['limit', 'jump-limit', 1, { percent: '5' }], FEED],
  ['trigger.price > limit.value', 'limit.value > feed.value'],
)

export const feedWithApiKey = graphOf(
  'Sealed key',
  [
    ['trigger', 'manual', 1],
    ['fetch', 'http-fetch', 5, { url: PRIVATE_URL, auth: 'bearer', authValue: `{secret:${THROWAWAY.sealedSecret.name}}` }],
    ['select', 'json-select', 5, { path: '$.price', as: 'decimal', unit: 'USD' }],
    ['agree', 'median', 1],
    FEED,
  ],
  ['trigger.run > fetch.run', 'fetch.body > select.json', 'select.value > agree.value', 'agree.value > feed.value'],
)

/** Gives the template with many price feeds a manual trigger, and a pair that no market lists. */
export function feedsWithOneFailing(template: Graph): Graph {
  const config = { $rows: [{ pair: 'BTC/USD' }, { pair: 'ETH/USD' }, { pair: 'NOSUCH/USD' }], heartbeatMs: 60_000, demo: true }
  const nodes = template.nodes.map((node) =>
    node.id === 'trigger' ? { ...node, brick: 'manual', version: 1, config: {} } : { ...node, config },
  )
  return { ...template, name: 'Feed group', nodes }
}
