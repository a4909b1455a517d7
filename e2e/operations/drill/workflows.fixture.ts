const brick = (id: string, name: string, version: number, config: object) => ({
  id,
  brick: name,
  version,
  config,
  position: { x: 0, y: 0 },
})

/** Turns `a.out b.in` into a wire. */
function wire(text: string) {
  const [from, output, to, input] = text.split(/[. ]/)
  return { from: { node: from, port: output }, to: { node: to, port: input } }
}

/** A table with one feed for each pair. Each reads a source that needs an API key, and has a jump limit of 10 %. */
export function feedsGraph(chain: string, source: string, pairs: readonly string[]) {
  const url = `${source}/{{pair}}`
  const pairSettings = [
    { node: 'fetch', path: ['url'], text: url },
    { node: 'feed', path: ['description'] },
  ]
  const definition = {
    id: 'custom:feeds',
    version: 1,
    name: 'Feeds',
    icon: 'coins',
    help: 'One feed for each row.',
    outputs: [],
    targets: {},
    repeat: { label: 'Pairs', key: 'pair', overrides: [] },
    parameters: [
      { name: 'pair', label: 'Pair', type: 'text', settings: pairSettings },
      { name: 'chain', label: 'Chain', type: 'chain', settings: [{ node: 'feed', path: ['$target'] }] },
    ],
    inputs: [{ name: 'run', label: 'Run', type: 'signal', to: [{ node: 'fetch', port: 'run' }] }],
    nodes: [
      brick('fetch', 'http-fetch', 5, { url, auth: 'bearer', authValue: '{secret:API_KEY}' }),
      brick('select', 'json-select', 5, { path: '$.price', as: 'decimal', unit: 'USD' }),
      brick('agree', 'median', 1, { optional: true }),
      brick('limit', 'jump-limit', 1, { percent: '10' }),
      brick('deviation', 'deviation', 3, { percent: '0.5', heartbeatMs: 3_600_000 }),
      brick('feed', 'feed-write', 1, { decimals: 8 }),
    ],
    wires: [
      'fetch.body select.json',
      'select.value agree.value',
      'agree.value limit.value',
      'limit.value deviation.value',
      'deviation.value feed.value',
      'deviation.pass feed.run',
    ].map(wire),
  }
  return {
    format: 'phat.graph/3',
    name: 'Pairs',
    nodes: [
      brick('tick', 'interval', 1, { everyMs: 30_000 }),
      brick('feeds', 'custom:feeds', 1, { chain, $rows: pairs.map((pair) => ({ pair })) }),
    ],
    wires: [wire('tick.run feeds.run')],
    meta: { summary: '', tags: [], targets: {}, definitions: [definition] },
  }
}

/** Webhook → Dedupe → Contract write, which pays each signed order once. */
export const ordersGraph = (chain: string, contract: string, publicKey: string) => ({
  format: 'phat.graph/1',
  name: 'Orders',
  nodes: [
    brick('hook', 'webhook', 2, { auth: 'ed25519', publicKey, payload: 'fields', fields: { id: 'decimal' }, sample: '{"id":"1"}' }),
    brick('dedupe', 'dedupe', 2, {}),
    brick('pay', 'contract-write', 4, { mode: 'function', signature: 'pay(uint256 id)' }),
  ],
  wires: ['hook.id dedupe.value', 'dedupe.value pay.id'].map(wire),
  meta: { summary: '', tags: [], targets: { pay: [{ chain, contract }] } },
})
