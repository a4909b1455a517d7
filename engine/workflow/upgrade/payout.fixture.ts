import { graphOf } from '../../analysis/rehearse/record.fixture'
import type { Graph } from '../graph/graph'

type Node = Parameters<typeof graphOf>[0][string]

interface Payout {
  /** The id of the brick before the write. */
  id?: string
  /** Bricks that are added, or that replace those of the same id. */
  nodes?: Record<string, Node>
  /** Replaces the wires after the agreement. */
  wires?: string
}

/** A polled order id that passes Dedupe, and is then paid by a call. */
export const payoutGraph = ({ id = 'dedupe', nodes, wires = `agree.value>${id}.value ${id}.value>pay.id` }: Payout = {}): Graph =>
  graphOf(
    {
      tick: ['interval', { everyMs: 15_000 }],
      api: ['http-fetch', { url: 'https://api.example.com/order' }],
      pick: ['json-select', { path: '$.id', as: 'decimal' }],
      agree: ['identical'],
      [id]: ['dedupe'],
      pay: ['contract-write', { mode: 'function', signature: 'pay(uint256 id)' }],
      ...nodes,
    },
    `tick.run>api.run api.body>pick.json pick.value>agree.value ${wires}`,
  )

/** A webhook whose messages are each paid by a call. */
export const webhookGraph = (config: Node[1] = {}, id = 'hook'): Graph =>
  graphOf(
    {
      [id]: ['webhook', { trustGateway: true, payload: 'fields', fields: { id: 'decimal' }, sample: '{"id":"7"}', ...config }],
      pay: ['contract-write', { mode: 'function', signature: 'pay(uint256 id)' }],
    },
    `${id}.id>pay.id`,
  )
