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
  /** Whether the steps `delivered` and `failed` follow the write, each of which sends a request. */
  announces?: boolean
  /** Set if a Safe makes the call, once for each id. */
  safe?: { address: string; payroll: string }
}

export const ANNOUNCEMENT_HOST = 'hooks.test'
const RESULTS = ['delivered', 'failed']

const safeCallsSettings = ({ address, payroll }: NonNullable<WebhookWorkflow['safe']>) => ({
  safe: address,
  job: payroll,
  calls: [{ action: 'function', contract: payroll, signature: 'pay(uint256 id)' }],
})

/** Builds Webhook → Dedupe → Contract write, or one of its variants. */
export function webhookGraph({ webhook, dedupe, write, isFeed, announces, safe }: WebhookWorkflow): Graph {
  const message = { auth: 'ed25519', publicKey: senderKey, payload: 'fields', fields: { id: 'decimal' }, sample: '{"id":"1"}' }
  const repeats = dedupe ? {} : { idAt: 'body.id', repeats: 'id' }
  const results = announces ? RESULTS : []
  const nodes = [
    { id: webhook, brick: 'webhook', version: 2, config: { ...message, ...repeats, perMinute: 600 } },
    ...(dedupe ? [{ id: dedupe, brick: 'dedupe', version: 2, config: {} }] : []),
    isFeed
      ? { id: write, brick: 'feed-write', version: 1, config: { decimals: 0, description: 'Pushed price' } }
      : safe
        ? { id: write, brick: 'safe-calls', version: 3, config: safeCallsSettings(safe) }
        : { id: write, brick: 'contract-write', version: 4, config: { mode: 'function', signature: 'pay(uint256 id)' } },
    ...results.map((id) => ({ id, brick: 'http-send', version: 4, config: { url: `https://${ANNOUNCEMENT_HOST}/${id}` } })),
  ]
  const source = { node: webhook, port: 'id' }
  const input = { node: write, port: isFeed ? 'value' : 'id' }
  const filter = dedupe && { node: dedupe, port: 'value' }
  return {
    format: 'phat.graph/1',
    name: 'A feed',
    nodes: nodes.map((node) => ({ ...node, position: { x: 0, y: 0 } })),
    wires: [
      ...(filter ? [{ from: source, to: filter }] : []),
      { from: filter || source, to: input },
      ...(safe ? [{ from: source, to: { node: write, port: 'onceId' } }] : []),
      ...results.map((port) => ({ from: { node: write, port }, to: { node: port, port: 'run' } })),
    ],
    meta: { summary: '', tags: [], targets: {} },
  }
}
