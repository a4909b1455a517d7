import type { Graph } from '../../workflow/graph/graph'
import { senderKey } from '../testing/webhook.fixture'

/** A workflow for messages such as `{"id":"7"}`, given by the ids of its bricks. */
export interface WebhookWorkflow {
  webhook: string
  /** Without Dedupe, the Webhook detects duplicates by their id. With it, a copy that is signed again starts a run. */
  dedupe?: string
  write: string
  /** Whether it writes the id to a feed, instead of calling `pay` with it. */
  isFeed?: boolean
}

/** Builds Webhook → Dedupe → Contract write, or one of its variants. */
export function webhookGraph({ webhook, dedupe, write, isFeed }: WebhookWorkflow): Graph {
  const message = { auth: 'ed25519', publicKey: senderKey, payload: 'fields', fields: { id: 'decimal' }, sample: '{"id":"1"}' }
  const repeats = dedupe ? {} : { idAt: 'body.id', repeats: 'id' }
  const nodes = [
    { id: webhook, brick: 'webhook', version: 2, config: { ...message, ...repeats, perMinute: 600 } },
    ...(dedupe ? [{ id: dedupe, brick: 'dedupe', version: 2, config: {} }] : []),
    isFeed
      ? { id: write, brick: 'feed-write', version: 1, config: { decimals: 0, description: 'Pushed price' } }
      : { id: write, brick: 'contract-write', version: 4, config: { mode: 'function', signature: 'pay(uint256 id)' } },
  ]
  const source = { node: webhook, port: 'id' }
  const input = { node: write, port: isFeed ? 'value' : 'id' }
  const filter = dedupe && { node: dedupe, port: 'value' }
  return {
    format: 'phat.graph/1',
    name: 'A feed',
    nodes: nodes.map((node) => ({ ...node, position: { x: 0, y: 0 } })),
    wires: filter
      ? [
          { from: source, to: filter },
          { from: filter, to: input },
        ]
      : [{ from: source, to: input }],
    meta: { summary: '', tags: [], targets: {} },
  }
}
