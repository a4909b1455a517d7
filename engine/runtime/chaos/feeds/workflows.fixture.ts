import type { Graph } from '../../../workflow/graph/graph'
import { senderKey } from '../../testing/webhook.fixture'

export const BLOCK_MS = 12_000
export const INTERVAL_BLOCKS = 3
export const INTERVAL_MS = INTERVAL_BLOCKS * BLOCK_MS
export const THRESHOLD_PERCENT = 1
export const AVERAGE_WINDOW_MS = 60_000

/** What a source returns, or a message carries. `spiky` is sometimes ten times too high, and `result` is 0 until there is one. */
export type Reading = Record<'first' | 'second' | 'spiky' | 'result', number>

/** A feed, by the field that it shows and the bricks before it. The field is also the id of its Feed write. */
export interface FeedPlan {
  field: keyof Reading
  guard: 'deviation' | 'jump-limit' | 'average' | 'once'
}

const PRICE: FeedPlan = { field: 'first', guard: 'deviation' }
const LIMITED: FeedPlan = { field: 'spiky', guard: 'jump-limit' }
const RESULT: FeedPlan = { field: 'result', guard: 'once' }

export const WORKFLOWS: readonly { name: string; feeds: FeedPlan[]; isGroup?: true }[] = [
  { name: 'Deviation', feeds: [PRICE] },
  { name: 'Jump limit', feeds: [LIMITED] },
  { name: 'average', feeds: [{ field: 'first', guard: 'average' }] },
  { name: 'Only once', feeds: [RESULT] },
  { name: 'Only once beside a price', feeds: [RESULT, PRICE] },
  { name: 'group', feeds: [PRICE, { field: 'second', guard: 'deviation' }, LIMITED], isGroup: true },
]

type Port = Graph['wires'][number]['from']

/** Builds a workflow that polls `url`, or that has its readings pushed to a Webhook if there is none. */
export function feedsGraph(feeds: readonly FeedPlan[], url: string | null): Graph {
  const graph: Graph = { format: 'phat.graph/1', name: 'A feed', nodes: [], wires: [], meta: { summary: '', tags: [], targets: {} } }
  function add(id: string, brick: string, version: number, config: Graph['nodes'][number]['config'], inputs: Record<string, Port> = {}) {
    graph.nodes.push({ id, brick, version, config, position: { x: 0, y: 0 } })
    for (const [port, from] of Object.entries(inputs)) graph.wires.push({ from, to: { node: id, port } })
    return (port = 'value'): Port => ({ node: id, port })
  }

  function addPolling(from: string) {
    const start = add('start', 'interval', 1, { everyMs: INTERVAL_MS, spreadMs: 0 })
    const json = add('fetch', 'http-fetch', 1, { url: from }, { run: start('run') })('body')
    return (field: string) => {
      const value = add(`select-${field}`, 'json-select', 1, { path: `$.${field}`, as: 'decimal' }, { json })()
      return add(`agree-${field}`, 'median', 1, {}, { value })()
    }
  }

  function addWebhook() {
    const each = (value: string) => Object.fromEntries(feeds.map(({ field }) => [field, value]))
    const message = { payload: 'fields', fields: each('decimal'), sample: JSON.stringify(each('1')) }
    return add('start', 'webhook', 2, { auth: 'ed25519', publicKey: senderKey, perMinute: 600, ...message })
  }

  /** Returns the inputs of the feed’s write. */
  function addGuard({ field, guard }: FeedPlan, value: Port): Record<string, Port> {
    if (guard === 'average') return { value: add('average', 'twap', 2, { windowMs: AVERAGE_WINDOW_MS }, { value })() }
    if (guard === 'once') {
      const run = add('decided', 'condition', 2, { operator: 'gt', right: '0' }, { left: value })('true')
      return { value: add('once', 'once', 1, {}, { value, run })() }
    }
    const limited = guard === 'jump-limit' ? add('limit', 'jump-limit', 1, { percent: '50' }, { value })() : value
    const gate = add(`gate-${field}`, 'deviation', 3, { percent: `${THRESHOLD_PERCENT}`, heartbeatMs: 3_600_000 }, { value: limited })
    return { value: gate(), run: gate('pass') }
  }

  const read = url === null ? addWebhook() : addPolling(url)
  for (const feed of feeds) add(feed.field, 'feed-write', 1, { decimals: 0, description: feed.field }, addGuard(feed, read(feed.field)))
  return graph
}
