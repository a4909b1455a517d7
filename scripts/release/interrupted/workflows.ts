// The workflows of the interrupted installation. They name brick versions of 0.5.0 or earlier.
import type { Json } from '../../../engine/sdk'
import { LOCAL_CHAIN } from '../throwaway'
import { FEED, graphOf, type Step, signedWebhook } from '../workflows'
import { OUTSIDE_HOST } from './outside.fixture'
import { SAFE_RECIPIENT } from './receivers'
import { SUBSTRATE_CHAIN } from './substrate-node.fixture'

const PAY: Step = ['pay', 'contract-write', 4, { mode: 'function', signature: 'pay(uint256 id)', decimalsOf: { id: 0 } }]
const payTo = (contract: string) => ({ targets: { pay: [{ chain: LOCAL_CHAIN, contract }] } })
const notify = (id: string, message: string): Step => [
  id,
  'notify',
  6,
  { channel: 'webhook', url: `http://${OUTSIDE_HOST}/${id}`, message },
]

export const form = graphOf(
  'Form with a Jump limit',
  [['trigger', 'form', 1, { fields: { price: 'decimal(USD)' } }], ['limit', 'jump-limit', 1, { percent: '5' }], FEED],
  ['trigger.price > limit.value', 'limit.value > feed.value'],
)

/** Calls `contract`, and then reports the result to the path `/delivered` or `/failed`. */
export const reportedOrders = (contract: string) =>
  graphOf(
    'Orders with steps after their write',
    [signedWebhook({ id: 'decimal' }), PAY, notify('delivered', 'Delivered: {{transaction}}'), notify('failed', 'Failed: {{reason}}')],
    ['trigger.id > pay.id', 'pay.transaction > delivered.transaction', 'pay.reason > failed.reason'],
    payTo(contract),
  )

/** Like `reportedOrders`, but its call counts as made after one confirmation, so that the run then waits only for the final result. */
export const reportedUpkeep = (contract: string) =>
  graphOf(
    'Upkeep with a step after its write',
    [
      signedWebhook({ id: 'decimal', due: 'bool' }),
      ['once', 'perform-once', 1, { confirmations: 1 }],
      PAY,
      notify('performed', 'Performed: {{transaction}}'),
    ],
    [
      'trigger.due > once.due',
      'trigger.time > once.time',
      'once.pass > pay.run',
      'trigger.id > pay.id',
      'pay.transaction > performed.transaction',
    ],
    payTo(contract),
  )

export const gatedFeed = graphOf(
  'Webhook feed with Deviation',
  [signedWebhook({ price: 'decimal(USD)' }), ['gate', 'deviation', 2], FEED],
  ['trigger.price > gate.value', 'gate.value > feed.value', 'gate.pass > feed.run'],
)

/** Reads a U256 in the block of each Substrate event, and passes it to `contract`. */
export const balanceAtEvent = (entries: Record<'event' | 'balance', Json>, contract: string) =>
  graphOf(
    'Balance at each transfer',
    [
      ['trigger', 'substrate-event', 1, { chain: SUBSTRATE_CHAIN, entry: entries.event }],
      ['read', 'substrate-read', 1, { chain: SUBSTRATE_CHAIN, entry: entries.balance, arguments: { address: contract } }],
      ['agree', 'identical', 1],
      PAY,
    ],
    ['trigger.run > read.run', 'trigger.time > read.at', 'read.value > agree.value', 'agree.value > pay.id'],
    payTo(contract),
  )

/** A message’s `id` names its run, whichever order it has. */
export const ordersById = graphOf(
  'Orders with a call declared unpaid',
  [signedWebhook({ order: 'decimal' }, { idAt: 'body.id', repeats: 'id' }), PAY],
  ['trigger.order > pay.id'],
)

type Safe = Record<'address' | 'token', string>
const TRANSFER = { action: 'transfer', decimals: 6, to: SAFE_RECIPIENT, amount: '10', allowance: '100' }
const payFrom = ({ address, token }: Safe, config: Record<string, Json>): Step => [
  'pay',
  'safe-calls',
  2,
  { safe: address, calls: [{ ...TRANSFER, contract: token }], ...config },
]

export const payList = (safe: Safe) =>
  graphOf(
    'Pay list',
    [signedWebhook({ rows: 'json' }), payFrom(safe, { job: 'Invoices', forEach: true, idField: 'id' })],
    ['trigger.rows > pay.items'],
  )

/** Owes a payment in each of the first two seconds of the minute `at`, and then none for a year. */
export const twoPaydays = (safe: Safe, at: Date) =>
  graphOf(
    'Missed paydays',
    [
      ['trigger', 'cron', 1, { expression: `0,1 ${at.getUTCMinutes()} ${at.getUTCHours()} ${at.getUTCDate()} ${at.getUTCMonth() + 1} *` }],
      payFrom(safe, { job: 'Rent', owedEachTime: true }),
    ],
    ['trigger.run > pay.run'],
  )
