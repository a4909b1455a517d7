import type { Hex } from 'viem'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { SAMPLE_FUNCTIONS_SOURCE } from '../../../contracts/sample-addresses'
import type { Graph } from '../../../workflow/graph/graph'
import { senderKey } from '../../testing/webhook.fixture'
import { CHAIN } from '../model/chain.fixture'

export const ROUND_MS = 60_000
export const START_MS = Date.UTC(2027, 0, 1, 12)
/** Retention deletes no run that is younger than ten days. */
export const DOWNTIME_DAYS = 11
/** Every third minute of one hour, before and after the downtime. The ledger computes them without the product’s schedule. */
export const PAYDAYS_MS = [0, DOWNTIME_DAYS].flatMap((day) =>
  Array.from({ length: 20 }, (_, at) => START_MS + day * DAY_MS + 3 * at * ROUND_MS),
)
export const ORDER_EVENT = 'Ordered(uint256 id)'

/** Where a workflow reads, pays and announces. `shop` emits the events or sends the requests, and a threshold watches its balance. */
export interface Places {
  origin: string
  safe: Hex
  token: Hex
  payroll: Hex
  shop: Hex
}

/** Each job watches a Substrate chain of its own. */
export const substrateChainOf = ({ shop }: Places) => `polkadot:${shop.slice(-32)}`

type Brick = [id: string, brick: string, version: number, config?: Graph['nodes'][number]['config']]

export interface Workflow {
  /** How work comes to be owed. A source shows only the `newest` order, or a `list` of them. */
  work: 'form' | 'instalment' | 'message' | 'event' | 'newest' | 'list' | 'payday'
  /** Who names the rounds, if its list has no ids. */
  rounds?: 'form' | 'column'
  /** Whether each order is a transfer of the token. Otherwise it is a call of the payroll, which records repeats too. */
  transfers?: boolean
  /** Whether a pause waives the paydays in it, because the owner has not said that each is owed. */
  isWaivedByPause?: boolean
  /** The protocol of its events, if they are requests. The consumer calls the payroll when it gets an answer. */
  answers?: 'functions' | 'vrf'
  /** Whether its events are transfers on a Substrate chain, whose amounts are the orders’ ids. */
  watchesSubstrate?: boolean
  bricks(places: Places): Brick[]
  wires: string[]
}

const CONFIRMED = { chain: CHAIN, finality: 'confirmations', confirmations: 1 }
const TRANSFER_EVENT = {
  kind: 'event',
  pallet: 'Balances',
  name: 'Transfer',
  index: [10, 2],
  types: [{ is: 'account' }, { is: 'uint', bits: 128 }],
  fields: [
    ['from', 0],
    ['to', 0],
    ['amount', 1],
  ],
}
const FIELDS = { id: 'decimal', to: 'address(evm)', amount: 'decimal' }
const INTERVAL: Brick = ['start', 'interval', 1, { everyMs: 2 * ROUND_MS, spreadMs: 0 }]
const CRON: Brick = ['start', 'cron', 1, { expression: `*/3 12 1,${1 + DOWNTIME_DAYS} 1 *`, timeZone: 'UTC', punctual: true }]
const DAY: Brick = ['day', 'time', 1, { mode: 'format', as: 's' }]
const DEDUPE: Brick = ['dedupe', 'dedupe', 2]
const WRITE: Brick = ['pay', 'contract-write', 4, { signature: 'pay(uint256 id)' }]
const READS = ['start.run fetch.run', 'fetch.body select.json', 'select.value agree.value']
const TRANSFERS = ['start.to pay.to', 'start.amount pay.amount']

const tell = ({ origin }: Places): Brick => ['tell', 'notify', 6, { url: `${origin}/messages`, message: 'Paid {{id}}' }]
const tells = (id: string) => [`${id} tell.id`, 'pay.delivered tell.run']
const writesOnce = (id: string) => [`${id} dedupe.value`, 'dedupe.value pay.id', ...tells('dedupe.value')]
const reads = ({ origin }: Places, field: string, as: string): Brick[] => [
  ['fetch', 'http-fetch', 7, { url: `${origin}/source` }],
  ['select', 'json-select', 7, { path: `$.${field}`, as }],
  ['agree', 'identical', 1],
]
const safeCalls = ({ safe, payroll }: Places, config: Brick[3]): Brick => [
  'pay',
  'safe-calls',
  3,
  { chain: CHAIN, safe, job: payroll, ...config },
]
const transfer = ({ token }: Places, to = '{{to}}', amount = '{{amount}}') => ({
  action: 'transfer',
  contract: token,
  decimals: 6,
  allowance: '1000000',
  to,
  amount,
})
const record = ({ payroll }: Places) => ({ action: 'function', contract: payroll, signature: 'pay(uint256 id)' })
const paysList = (at: Places, config: Brick[3] = { idField: 'id' }) => [
  ...reads(at, 'list', 'json'),
  safeCalls(at, { forEach: true, calls: [transfer(at, '{{item.to}}', '{{item.amount}}')], ...config }),
]

function webhook({ shop }: Places, config: Brick[3] = {}): Brick {
  const sample = JSON.stringify({ id: '1', to: shop, amount: '1' })
  return ['start', 'webhook', 2, { auth: 'ed25519', publicKey: senderKey, payload: 'fields', fields: FIELDS, sample, ...config }]
}

/** One workflow for each way in which a payment is triggered, and for each thing that keeps it from being repeated. */
export const WORKFLOWS = {
  form: {
    work: 'form',
    transfers: true,
    bricks: (at) => [
      ['start', 'form', 1, { fields: FIELDS, samples: { to: at.shop } }],
      safeCalls(at, { calls: [transfer(at)] }),
      tell(at),
    ],
    wires: [...TRANSFERS, ...tells('start.id')],
  },
  instalments: {
    work: 'instalment',
    bricks: (at) => [['start', 'manual', 1], ['number', 'counter', 1], safeCalls(at, { calls: [record(at)] })],
    wires: ['start.run number.run', 'number.value pay.onceId', 'number.value pay.id'],
  },
  webhookToSafe: {
    work: 'message',
    transfers: true,
    bricks: (at) => [webhook(at), safeCalls(at, { calls: [transfer(at)] }), tell(at)],
    wires: [...TRANSFERS, 'start.id pay.onceId', ...tells('start.id')],
  },
  webhookWithDedupe: { work: 'message', bricks: (at) => [webhook(at), DEDUPE, WRITE, tell(at)], wires: writesOnce('start.id') },
  webhookWithIds: {
    work: 'message',
    bricks: (at) => [webhook(at, { idAt: 'body.id', repeats: 'id' }), WRITE, tell(at)],
    wires: ['start.id pay.id', ...tells('start.id')],
  },
  event: {
    work: 'event',
    bricks: (at) => [
      ['start', 'chain-event', 3, { chain: CHAIN, contract: at.shop, event: ORDER_EVENT, decimals: 0 }],
      DEDUPE,
      WRITE,
      tell(at),
    ],
    wires: writesOnce('start.id'),
  },
  newestByInterval: {
    work: 'newest',
    bricks: (at) => [INTERVAL, ...reads(at, 'newest', 'decimal'), DEDUPE, WRITE],
    wires: [...READS, 'agree.value dedupe.value', 'dedupe.value pay.id'],
  },
  newestByBlock: {
    work: 'newest',
    bricks: (at) => [
      ['start', 'new-block', 2, { ...CONFIRMED, everyBlocks: 40 }],
      ...reads(at, 'newest', 'decimal'),
      DEDUPE,
      WRITE,
      tell(at),
    ],
    wires: [...READS, ...writesOnce('agree.value')],
  },
  listByInterval: {
    work: 'list',
    transfers: true,
    bricks: (at) => [INTERVAL, ...paysList(at)],
    wires: [...READS, 'agree.value pay.items'],
  },
  listByThreshold: {
    work: 'list',
    transfers: true,
    bricks: (at) => [
      ['start', 'chain-threshold', 3, { ...CONFIRMED, account: at.shop, when: 'above', line: '1', everyBlocks: 1 }],
      ...paysList(at),
    ],
    wires: [...READS, 'agree.value pay.items'],
  },
  payday: {
    work: 'payday',
    isWaivedByPause: true,
    bricks: (at) => [CRON, ...reads(at, 'salary', 'decimal'), DAY, safeCalls(at, { calls: [transfer(at, at.shop), record(at)] }), tell(at)],
    wires: [
      ...READS,
      'agree.value pay.amount',
      'start.scheduled day.value',
      'day.value pay.onceId',
      'day.value pay.id',
      ...tells('day.value'),
    ],
  },
  owedPayday: {
    work: 'payday',
    bricks: (at) => [CRON, DAY, safeCalls(at, { owedEachTime: true, calls: [record(at)] })],
    wires: ['start.scheduled day.value', 'day.value pay.id'],
  },
  newestByPrice: {
    work: 'newest',
    bricks: (at) => [
      // The salary rises by less than the threshold in one round, so only some polls start a run.
      ['start', 'price-move', 3, { source: 'url', url: `${at.origin}/source`, path: '$.salary', percent: '1.2', everyMs: ROUND_MS }],
      ...reads(at, 'newest', 'decimal'),
      DEDUPE,
      WRITE,
      tell(at),
    ],
    wires: [...READS, ...writesOnce('agree.value')],
  },
  request: {
    work: 'event',
    answers: 'functions',
    bricks: (at) => [
      ['start', 'request', 2, { chain: CHAIN, protocol: 'functions', consumers: [at.shop], source: SAMPLE_FUNCTIONS_SOURCE }],
      ['select', 'json-select', 7, { path: '$[0]', as: 'decimal' }],
      ['pay', 'answer', 1, { protocol: 'functions', decimals: 0 }],
    ],
    wires: ['start.request pay.request', 'start.args select.json', 'select.value pay.response'],
  },
  randomRequest: {
    work: 'event',
    answers: 'vrf',
    bricks: (at) => [
      ['start', 'random-request', 2, { chain: CHAIN, consumers: [at.shop] }],
      ['pay', 'answer', 1, { protocol: 'vrf' }],
    ],
    wires: ['start.request pay.request'],
  },
  substrateEvent: {
    work: 'event',
    watchesSubstrate: true,
    bricks: (at) => [
      // Every block of the backfill window is read after the downtime, so the window is short.
      ['start', 'substrate-event', 1, { chain: substrateChainOf(at), entry: TRANSFER_EVENT, backfillMs: 20 * ROUND_MS }],
      WRITE,
      tell(at),
    ],
    wires: ['start.amount pay.id', ...tells('start.amount')],
  },
  roundsByForm: {
    work: 'list',
    rounds: 'form',
    transfers: true,
    bricks: (at) => [['start', 'form', 1, { fields: { round: 'text' } }], ...paysList(at, { idField: 'to', rounds: 'form' })],
    wires: [...READS, 'agree.value pay.items', 'start.round pay.round'],
  },
  roundsByColumn: {
    work: 'list',
    rounds: 'column',
    transfers: true,
    bricks: (at) => [INTERVAL, ...paysList(at, { idField: 'to', rounds: 'column', roundField: 'month' })],
    wires: [...READS, 'agree.value pay.items'],
  },
} satisfies Record<string, Workflow>

export type WorkflowName = keyof typeof WORKFLOWS

/** Builds a workflow’s graph. Each revision renames the trigger and the write. */
export function graphOf({ bricks, wires }: Workflow, places: Places, revision: number): Graph {
  const rename = (id: string) => (id === 'start' || id === 'pay' ? `${id}${revision}` : id)
  return {
    format: 'phat.graph/1',
    name: 'A feed',
    nodes: bricks(places).map(([id, brick, version, config = {}]) => ({
      id: rename(id),
      brick,
      version,
      config,
      position: { x: 0, y: 0 },
    })),
    wires: wires.map((wire) => {
      const [from = '', output = '', to = '', input = ''] = wire.split(/[ .]/)
      return { from: { node: rename(from), port: output }, to: { node: rename(to), port: input } }
    }),
    meta: { summary: '', tags: [], targets: {} },
  }
}
