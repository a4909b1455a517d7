import { newestVersion } from '../../engine/compile/newest-version.fixture'

const feed = { decimals: 8, description: 'ETH / USD' }
const place = (x: number, y = 160) => ({ x, y })
const node = (id: string, brick: string, config: object, position: { x: number; y: number }) => ({
  id,
  brick,
  version: newestVersion(brick),
  config,
  position,
})
const wire = (from: string, to: string) => {
  const [source = '', output = ''] = from.split('.')
  const [target = '', input = ''] = to.split('.')
  return { from: { node: source, port: output }, to: { node: target, port: input } }
}

/** The only host that its runs ask answers that there is no such page, so that each run is refused. */
export const refusedGraph = {
  format: 'phat.graph/1',
  name: 'A source that is gone',
  nodes: [
    node('trigger', 'interval', { everyMs: 60_000 }, place(0, 0)),
    node('fetch', 'http-fetch', { url: 'https://market.demo.invalid/no/such/page', retries: 0 }, place(0)),
    node('select', 'json-select', { path: '$.price', as: 'decimal' }, place(280)),
    node('agree', 'median', {}, place(528)),
    node('write', 'feed-write', feed, place(776)),
  ],
  wires: [
    wire('trigger.run', 'fetch.run'),
    wire('fetch.body', 'select.json'),
    wire('select.value', 'agree.value'),
    wire('agree.value', 'write.value'),
  ],
  meta: { summary: 'Reads a page that is not there.', tags: [], targets: {} },
}

/** The names of the secrets that {@link hookedGraph} needs, with the hosts they may be sent to. */
export const hookedSecrets = { PARTNER_KEY: [], MARKET_KEY: ['market.demo.invalid'] } as const

/** A message starts it, a secret goes to its source, and one worker tells somebody who does not listen. */
export const hookedGraph = (source: string) => ({
  format: 'phat.graph/1',
  name: 'Price on request',
  nodes: [
    node('message', 'webhook', { auth: 'hmac', secret: '{secret:PARTNER_KEY}' }, place(16, -80)),
    node('fetch', 'http-fetch', { url: source, auth: 'bearer', authValue: '{secret:MARKET_KEY}' }, place(0)),
    node('select', 'json-select', { path: '$.price', as: 'decimal' }, place(280)),
    node('agree', 'median', {}, place(528)),
    node('write', 'feed-write', feed, place(776)),
    node('tell', 'notify', { url: 'https://hooks.example.invalid/prices', message: 'ETH is at {{value}} USD.' }, place(776, 400)),
  ],
  wires: [
    wire('message.run', 'fetch.run'),
    wire('fetch.body', 'select.json'),
    wire('select.value', 'agree.value'),
    wire('agree.value', 'write.value'),
    wire('agree.value', 'tell.value'),
  ],
  meta: { summary: 'A partner asks, workers look, one tells what was agreed.', tags: ['price'], targets: {} },
})

/** Two mistakes: a value that one worker alone saw would be written, and a brick of another installation. */
export const brokenGraph = {
  format: 'phat.graph/1',
  name: 'Not agreed yet',
  nodes: [
    node('trigger', 'manual', {}, place(0, 0)),
    node('fetch', 'http-fetch', { url: 'https://market.demo.invalid/coinbase/products/ETH-USD/ticker' }, place(0)),
    node('select', 'json-select', { path: '$.price', as: 'decimal' }, place(280)),
    node('write', 'feed-write', feed, place(776)),
  ],
  wires: [wire('trigger.run', 'fetch.run'), wire('fetch.body', 'select.json'), wire('select.value', 'write.value')],
  meta: { summary: '', tags: [], targets: {} },
}

/** Settings as people bring them from other tools: a path without its root, a number with a comma, a misspelled name. */
export const misspeltGraph = {
  format: 'phat.graph/1',
  name: 'Settings from elsewhere',
  nodes: [
    node('trigger', 'manual', {}, place(0, 0)),
    node('fetch', 'http-fetch', { url: 'https://market.demo.invalid/coinbase/products/ETH-USD/ticker' }, place(0)),
    node('select', 'json-select', { path: 'RAW,ETH,USD', as: 'decimal', untit: 'USD' }, place(280)),
    node('agree', 'median', { maxDispersion: '1,000' }, place(528)),
    node('write', 'feed-write', feed, place(776)),
  ],
  wires: [
    wire('trigger.run', 'fetch.run'),
    wire('fetch.body', 'select.json'),
    wire('select.value', 'agree.value'),
    wire('agree.value', 'write.value'),
  ],
  meta: { summary: '', tags: [], targets: {} },
}

/** One brick with its settings. */
export const aloneGraph = (brick: string, config: object) => ({
  format: 'phat.graph/1',
  name: 'Settings',
  nodes: [node('brick', brick, config, place(0))],
  wires: [],
  meta: { tags: [], targets: {} },
})
