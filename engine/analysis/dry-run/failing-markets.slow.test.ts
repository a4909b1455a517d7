import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { Fault, type HttpReply, type HttpRequest, hostOf } from '../../../bricks/kit'
import { EXCHANGE_IDS, type ExchangeId, exchanges } from '../../../bricks/kit/exchanges'
import { createHostRateLimiter, DEFAULT_HOST_RATE } from '../../adapters/http/rate-limit'
import { createManualClock } from '../../runtime/testing/test-clock.fixture'
import { createDemoHttp, DEMO_HOST } from '../../simulator/market'
import { catalogueOf } from '../../workflow/compile/resolve'
import { type Graph, graphSchema } from '../../workflow/graph/graph'
import { dryCommittee } from './dry-committee'
import type { DryRunInput } from './dry-input'
import { dryRun } from './dry-run'

const catalogue = catalogueOf(bricks)
const clock = { nowMs: () => Date.now() }
const template = (name: string): Graph =>
  graphSchema.parse(JSON.parse(readFileSync(path.join(import.meta.dirname, '../../../public/templates', `${name}.json`), 'utf8')))

/** The default feed with an oracle of one’s own. */
function feedWith(version: number, config: Record<string, unknown>): Graph {
  const graph = template('eth-usd-feed')
  const oracle = graph.nodes.find(({ brick }) => brick === 'price-oracle')
  if (!oracle) throw new Error('The template has no Price oracle')
  Object.assign(oracle, { version, config: { pair: 'ETH/USD', ...config } })
  return graph
}

/** The time that passes while requests wait for a rate limit. */
const waiting = createManualClock(0)

/** Makes a dry run, and advances the time until it has ended. */
async function rehearse(graph: Graph, more: Partial<DryRunInput>) {
  let hasEnded = false
  const result = dryRun({
    graph,
    catalogue,
    members: dryCommittee('markets', 7),
    rosterSize: 23_000,
    seed: 'markets',
    clock,
    deadlineMs: 60_000,
    httpOf: () => createDemoHttp({ clock }),
    tick: waiting.monotonicMs,
    ...more,
  }).finally(() => {
    hasEnded = true
  })
  while (!hasEnded) await waiting.advance(10)
  return result
}

/** The real exchanges as one address meets them: each refuses whoever asks more often than it publishes, but for those that are generous. */
function exchangesWith(troubles: Partial<Record<ExchangeId, 'dead' | 'limiting'>>, { areGenerous = false } = {}) {
  const turns = createHostRateLimiter(DEFAULT_HOST_RATE, { nowUs: () => BigInt(waiting.monotonicMs() * 1000), sleep: waiting.sleep })
  const demo = createDemoHttp({ clock })
  const asked = new Map<string, number[]>()
  return {
    async request(request: HttpRequest): Promise<HttpReply> {
      const host = hostOf(request.url)
      const id = EXCHANGE_IDS.find((one) => hostOf(exchanges[one].origin) === host)
      if (!id) throw new Error(`${host} is no exchange`)
      await turns.spread(host, 3000)
      await turns.pass(host, 3000)
      if (troubles[id] === 'dead') throw new Fault('http_unreachable', `${host} cannot be reached.`, { remedy: '', retry: true })
      const { requests, perMs } = exchanges[id].limit
      const atMs = waiting.monotonicMs()
      const before = (asked.get(host) ?? []).filter((one) => one > atMs - perMs)
      asked.set(host, [...before, atMs])
      if (troubles[id] === 'limiting' || (!areGenerous && before.length >= requests))
        return { status: 429, headers: {}, body: 'Too many requests', receivedAtMs: clock.nowMs() }
      return demo.request({ ...request, url: request.url.replace(exchanges[id].origin, `https://${DEMO_HOST}/${id}`) })
    },
  }
}

it.each([
  ['coinbase', 'bitstamp'],
  ['bitfinex', 'kraken'],
] as const)('the default feed settles for seven workers of one address while %s is dead and %s limits', async (dead, limiting) => {
  const http = exchangesWith({ [dead]: 'dead', [limiting]: 'limiting' })
  const { ok, reason, agreed } = await rehearse(template('eth-usd-feed'), { httpOf: () => http })
  expect([ok, reason]).toEqual([true, undefined])
  expect(agreed).toMatchObject({ agree: { value: { base: 'ETH', quote: 'USD' } } })
})

it.each([
  [1, { sources: ['kraken'], minSources: 1 }],
  [1, { sources: ['kraken', 'coinbase', 'bitstamp'], minSources: 3 }],
  [1, { sources: ['coingecko'], minSources: 1 }],
  [1, { sources: ['binance', 'bybit', 'gate', 'kucoin'], convertTether: true }],
  [2, { sources: ['binance', 'bybit', 'gate', 'kucoin'], convertTether: true }],
])('every worker has a price of version %i with %j while the markets answer more often than they publish', async (version, config) => {
  const http = exchangesWith({}, { areGenerous: true })
  const { ok, observations } = await rehearse(feedWith(version, config), { httpOf: () => http })
  expect([ok, observations.map(({ judged }) => judged)]).toEqual([true, Array(7).fill('inlier')])
})

it.each([
  [1, 10],
  [2, 20],
])('feeds of version %i that are due in the same minute all settle: %i of them', async (version, together) => {
  const http = exchangesWith({}, { areGenerous: true })
  const feeds = Array.from({ length: together }, () => rehearse(feedWith(version, {}), { httpOf: () => http }))
  expect((await Promise.all(feeds)).map(({ ok }) => ok)).toEqual(Array(together).fill(true))
})

it('a feed without enough markets names those that failed most workers', async () => {
  const http = exchangesWith({ coinbase: 'dead', bitstamp: 'limiting', bitfinex: 'dead', cryptocom: 'dead' })
  const { reason } = await rehearse(template('eth-usd-feed'), { httpOf: () => http })
  expect(reason?.message).toMatch(/^oracle: .* Coinbase: api\.exchange\.coinbase\.com cannot be reached\..*\(7 of 7 workers\)\.$/)
  expect(reason?.message).toMatch(/Bitstamp: www\.bitstamp\.net answered 429/)
})

it('a feed made before OKX moved to USDC settles while Kraken limits six of seven workers', async () => {
  const nowMs = Date.UTC(2026, 11, 17, 20, 20)
  const earlier = feedWith(1, { sources: ['coinbase', 'kraken', 'bitstamp', 'okx'], minSources: 3 })
  const replies: Record<string, unknown> = {
    'https://api.exchange.coinbase.com/products/ETH-USD/ticker': { price: '3482.17', time: new Date(nowMs - 1000).toISOString() },
    'https://api.kraken.com/0/public/Ticker?pair=ETHUSD': { error: [], result: { XETHZUSD: { c: ['3482.24', '0.001'] } } },
    'https://www.bitstamp.net/api/v2/ticker/ethusd/': { timestamp: String(nowMs / 1000 - 1), last: '3481.96' },
    'https://www.okx.com/api/v5/market/ticker?instId=ETH-USD': { code: '51001', msg: 'Instrument ID doesn’t exist.', data: [] },
    'https://www.okx.com/api/v5/market/ticker?instId=ETH-USDC': { code: '0', data: [{ last: '3482.31', ts: String(nowMs - 1500) }] },
  }
  const http = {
    request: async ({ url }: HttpRequest) => ({ status: 200, headers: {}, body: JSON.stringify(replies[url]), receivedAtMs: nowMs }),
  }
  const sources = { 'api.kraken.com': { fault: '429', workers: 6 } } as const
  const { ok, agreed } = await rehearse(earlier, { httpOf: () => http, clock: { nowMs: () => nowMs }, sources })
  expect(ok).toBe(true)
  expect(agreed).toMatchObject({ agree: { value: { amount: '3482.17' } } })
})
