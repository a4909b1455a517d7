import { afterEach, describe, expect, it } from 'vitest'
import { createHttp } from '../../engine/adapters/http'
import { type Loopback, startLoopback } from '../../engine/adapters/http/loopback.fixture'
import { createDemoHttp } from '../../engine/simulator/market'
import { Fault, type HttpRequest } from '../kit'
import { EXCHANGE_IDS } from '../kit/exchanges'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import priceOracle from '.'

const nowMs = 1_795_357_920_214
const custom = (names: string[]) => names.map((name) => ({ name, url: `https://${name}.test/price` }))
const priceAt = (amounts: Record<string, string>) => (request: HttpRequest) => {
  const amount = amounts[new URL(request.url).hostname.split('.')[0] ?? '']
  return amount === undefined ? new Fault('http_timeout', 'late', { remedy: 'wait', retry: true }) : { body: `{"price":${amount}}` }
}
const run = (amounts: Record<string, string>, more: Record<string, unknown> = {}) =>
  runBrick(priceOracle, {
    config: { sources: [], custom: custom(['a', 'b', 'c', 'd']), maxSpread: '300', ...more },
    http: fakeHttp(priceAt(amounts)).http,
    nowMs,
  })
const check = (config: Record<string, unknown>) => priceOracle.check?.({ config: priceOracle.config.parse(config), inputs: {} }) ?? []

describe('the price', () => {
  it('is the median of the markets, with its time and who gave it', async () => {
    const { outputs } = await run({ a: '3', b: '1', c: '2.5' })
    expect(outputs.price).toEqual({ amount: '2.5', base: 'ETH', quote: 'USD', timeMs: nowMs, sources: ['a', 'b', 'c'] })
  })
  it.each([
    ['lower', '2'],
    ['upper', '3'],
    ['mean-of-two', '2.5'],
  ])('of an even number is by %s %s', async (convention, amount) => {
    const { outputs } = await run({ a: '1', b: '2', c: '3', d: '4' }, { convention })
    expect(outputs.price).toMatchObject({ amount })
  })
  it('says what each market gave', async () => {
    const notes: Record<string, string> = {}
    const note = (choice: string, said: string) => {
      notes[choice] = said
    }
    const { http } = fakeHttp(priceAt({ a: '3', b: '1' }))
    await runBrick(priceOracle, {
      config: { sources: [], custom: custom(['a', 'b', 'c']), minSources: 2, maxSpread: '300' },
      http,
      nowMs,
      note,
    })
    expect(notes).toEqual({ a: '3', b: '1', c: 'http_timeout' })
  })
  it('keeps digits that a float would lose', async () => {
    const { outputs } = await run({ a: '3482.123456789012345678' }, { minSources: 1 })
    expect(outputs.price).toMatchObject({ amount: '3482.123456789012345678' })
  })
  it('says who was left out, and goes on without', async () => {
    expect((await run({ a: '3', b: '1', c: '2' })).reasons).toEqual(['d excluded: late'])
  })
  it.each(['0', '-5', '"abc"', '""'])('never is %s', async (amount) => {
    await expect(run({ a: amount }, { minSources: 1 })).rejects.toMatchObject({ code: 'too_few_sources' })
  })
})

describe('too few markets', () => {
  it('is a fault that names each reason and may pass', async () => {
    await expect(run({ a: '1', b: '2' })).rejects.toMatchObject({
      code: 'too_few_sources',
      retry: true,
      message: '2 of 3 needed markets gave a price of ETH/USD. c: late d: late',
    })
  })
})

describe('age', () => {
  const ticker = (timeMs: number) => ({ body: JSON.stringify({ code: '0', data: [{ last: '1', ts: String(timeMs) }] }) })
  const age = (timeMs: number, maxAgeMs = 30_000) =>
    runBrick(priceOracle, { config: { sources: ['okx'], minSources: 1, maxAgeMs }, http: fakeHttp(() => ticker(timeMs)).http, nowMs })
  it('counts where the market says its time', async () => {
    expect((await age(nowMs - 30_000)).outputs.price).toMatchObject({ timeMs: nowMs - 30_000 })
    await expect(age(nowMs - 30_001)).rejects.toThrow(/30 s old/)
  })
  it('of a market that keeps its price for a minute may be that minute more', async () => {
    const config = { sources: ['coingecko'], minSources: 1 }
    const reply = (ageMs: number) => ({ body: JSON.stringify({ ethereum: { usd: 3500, last_updated_at: (nowMs - 214 - ageMs) / 1000 } }) })
    const at = (ageMs: number) => runBrick(priceOracle, { config, http: fakeHttp(() => reply(ageMs)).http, nowMs })
    expect((await at(119_000)).outputs.price).toMatchObject({ amount: '3500' })
    await expect(at(120_000)).rejects.toThrow(/120 s old/)
  })
  it('of bid and ask is that of the reply, however long ago the last trade was', async () => {
    const body = JSON.stringify({ price: '2', bid: '2', ask: '4', time: new Date(nowMs - 600_000).toISOString() })
    const read = (measure: string) =>
      runBrick(priceOracle, { config: { sources: ['coinbase'], minSources: 1, measure }, http: fakeHttp(() => ({ body })).http, nowMs })
    expect((await read('mid')).outputs.price).toMatchObject({ amount: '3', timeMs: nowMs })
    await expect(read('last')).rejects.toThrow(/600 s old/)
  })
  it('may not lie in the future', async () => {
    await expect(age(nowMs + 60_000)).rejects.toThrow(/in the future/)
  })
})

describe('a coin that stands for dollars', () => {
  const prices: Record<string, unknown> = {
    'api.binance.com': { lastPrice: '3500', closeTime: nowMs },
    'www.okx.com': { code: '0', data: [{ last: '3600', ts: String(nowMs) }] },
  }
  const rates: Record<string, string> = { USDTUSD: '0.999', USDCUSD: '1.0001' }
  const reply = ({ url }: HttpRequest) => {
    const { host, searchParams } = new URL(url)
    const last = rates[url.split('/').at(-2).toUpperCase()]
    if (last) return { body: JSON.stringify({ last, timestamp: nowMs / 1000 }) }
    const rate = { error: [], result: { rate: { c: [rates[searchParams.get('pair') ?? ''], '1'] } } }
    return { body: JSON.stringify(prices[host] ?? rate) }
  }
  const config = { sources: ['binance', 'okx'], minSources: 2 }
  it('read as dollars is a warning with a repair, and said on the price', async () => {
    const fix = { path: 'convertTether', value: true }
    expect(check(config)).toMatchObject([
      { code: 'quote_mismatch', severity: 'warning', path: 'sources', fix, message: expect.stringContaining('Binance quotes USDT') },
      { code: 'quote_mismatch', severity: 'warning', path: 'sources', fix, message: expect.stringContaining('OKX quotes USDC') },
    ])
    expect(check({ ...config, convertTether: true })).toEqual([])
    expect(check({ ...config, pair: 'ETH/USDT' })).toEqual([])
    const { outputs } = await runBrick(priceOracle, { config, http: fakeHttp(reply).http, nowMs })
    expect(outputs.price).toMatchObject({ amount: '3550', sources: ['binance (USDT)', 'okx (USDC)'] })
  })
  it('is converted exactly when asked, by markets that the owner signs for', async () => {
    const converted = { ...config, convertTether: true }
    const { outputs } = await runBrick(priceOracle, { config: converted, http: fakeHttp(reply).http, nowMs })
    // 3500 × 0.999 and 3600 × 1.0001.
    expect(outputs.price).toMatchObject({ amount: '3548.43', sources: ['binance', 'okx'] })
    const forBoth = ['api.kraken.com', 'www.bitstamp.net', 'api-pub.bitfinex.com']
    expect(priceOracle.permissions?.(priceOracle.config.parse(converted))).toEqual({
      hosts: ['api.binance.com', 'www.okx.com', 'api.exchange.coinbase.com', 'api.crypto.com', ...forBoth, ...forBoth].sort(),
    })
  })
  it('without a rate does not count', async () => {
    const { http } = fakeHttp((request) =>
      request.url.includes('kraken') ? { body: '{"error":["EService:Unavailable"]}' } : reply(request),
    )
    await expect(runBrick(priceOracle, { config: { ...config, convertTether: true }, http, nowMs })).rejects.toThrow(
      /Kraken USDT\/USD: EService:Unavailable/,
    )
  })
})

describe('a pair that markets do not list as it is', () => {
  const prices: Record<string, string> = { ethusd: '3500', eurusd: '1.25', btcusd: '100000' }
  const gemini = ({ url }: HttpRequest) => {
    const last = prices[url.split('/').at(-1) ?? '']
    return { body: JSON.stringify(last === undefined ? { result: 'error', reason: 'Bad Request', message: 'none' } : { last }) }
  }
  const config = { sources: ['gemini'], minSources: 1 }
  it('is a cross rate by way of another currency', async () => {
    const { outputs } = await runBrick(priceOracle, {
      config: { ...config, pair: 'ETH/EUR', via: 'USD' },
      http: fakeHttp(gemini).http,
      nowMs,
    })
    expect(outputs.price).toMatchObject({ amount: '2800', base: 'ETH', quote: 'EUR', sources: ['gemini'] })
  })
  it('declares the requests for both of its pairs', () => {
    const both = priceOracle.config.parse({ ...config, sources: ['gemini', 'kraken'], pair: 'ETH/EUR', via: 'USD' })
    expect(priceOracle.permissions?.(both).hosts).toEqual(['api.gemini.com', 'api.gemini.com', 'api.kraken.com', 'api.kraken.com'])
    expect(priceOracle.limits?.(both).requests).toBe(4)
  })
  it('needs enough markets for each of its pairs', async () => {
    const http = fakeHttp(gemini).http
    await expect(runBrick(priceOracle, { config: { ...config, pair: 'ETH/GBP', via: 'USD' }, http, nowMs })).rejects.toMatchObject({
      code: 'too_few_sources',
      message: expect.stringMatching(/price of GBP\/USD/),
    })
  })
  it('is turned round', async () => {
    const { outputs } = await runBrick(priceOracle, {
      config: { ...config, pair: 'USD/BTC', inverse: true },
      http: fakeHttp(gemini).http,
      nowMs,
    })
    expect(outputs.price).toMatchObject({ amount: '0.00001', base: 'USD', quote: 'BTC' })
  })
  it('takes tether for dollars on neither or both sides', () => {
    const tethered = { sources: ['binance', 'gemini'], minSources: 1, pair: 'ETH/EUR', via: 'USD' }
    expect(check(tethered).map(({ code }) => code)).toEqual(['quote_mismatch', 'quote_mismatch'])
    expect(check({ ...tethered, convertTether: true })).toEqual([])
  })
})

describe('outliers among prices that may be negative', () => {
  const prices = { a: '100', b: '101', c: '102', d: '150' }
  it('stay, unless they are to be left out', async () => {
    expect((await run(prices)).outputs.price).toMatchObject({ amount: '101.5' })
    const cut = await run(prices, { allowNegative: true, outliers: '3' })
    expect(cut.outputs.price).toMatchObject({ amount: '101', sources: ['a', 'b', 'c'] })
    expect(cut.reasons).toEqual(['d excluded: 150 is more than 3 median deviations from the others.'])
  })
  it('count as missing', async () => {
    await expect(run(prices, { allowNegative: true, outliers: '3', minSources: 4 })).rejects.toMatchObject({
      code: 'too_few_sources',
      retry: true,
    })
  })
})

describe('settings', () => {
  it.each([
    [{ sources: ['kraken'] }, ['too_few_sources']],
    [{ pair: 'EUR/USD', sources: ['kraken', 'bitstamp', 'gemini', 'coingecko'] }, ['pair_not_listed', 'every_source_needed']],
    [{ custom: [{ name: 'mine', url: 'https://u:p@a.com/' }] }, ['credentials_in_url']],
    [{ custom: [{ name: 'mine', url: 'http://a.com/' }] }, ['insecure_url']],
    [{ custom: [{ name: 'mine', url: 'https://a.com/', path: '$[' }] }, ['bad_path']],
    [{ custom: [{ name: 'mine', url: 'https://a.com/', timePath: '$[' }] }, ['bad_path']],
    [{ custom: [...custom(['a']), ...custom(['a'])] }, ['duplicate_source']],
    [{ sources: ['gemini', 'gate', 'kraken'], custom: custom(['gate']), convertTether: true }, ['duplicate_source']],
    [{ sources: ['binance', 'binanceus', 'kraken'], convertTether: true }, ['shared_upstream']],
    [{ sources: ['coingecko', 'kraken', 'gemini'] }, ['every_source_needed', 'shared_upstream']],
    [{ custom: [{ name: 'mine', url: 'https://api.kraken.com/x' }] }, ['shared_upstream']],
    [{ custom: [{ name: 'mine', url: 'https://api.coinbase.com/v2/prices/ETH-USD/spot' }] }, ['shared_upstream']],
    [{ custom: [{ name: 'mine', url: 'https://notkraken.com/x' }] }, []],
    [{ sources: ['kraken', 'coingecko', 'gemini', 'bitstamp'], measure: 'vwap' }, ['every_source_needed', 'measure_missing']],
    [{ pair: 'MATIC/USD' }, ['dead_symbol']],
    [{ pair: 'LUNA/USD' }, ['dead_symbol']],
    [{ pair: 'ETH/EUR', via: 'EUR' }, ['way_of_itself']],
    [{ pair: 'ETH/EUR', via: 'USD', inverse: true }, ['way_and_inverse']],
  ])('%j gives %j', (config, codes) => {
    expect(check(config).map(({ code }) => code)).toEqual(codes)
  })
  it.each(['eth/usd', 'ETHUSD', 'ETH/USD/X', ''])('refuses the pair %s', (pair) => {
    expect(priceOracle.config.safeParse({ pair }).success).toBe(false)
  })
  it('permits the hosts of its markets, and only the demo host for the demo, once for each request', () => {
    expect(priceOracle.permissions?.(priceOracle.config.parse({})).hosts).toEqual([
      'api-pub.bitfinex.com',
      'api.crypto.com',
      'api.exchange.coinbase.com',
      'api.gemini.com',
      'api.kraken.com',
      'www.bitstamp.net',
    ])
    expect(priceOracle.permissions?.(priceOracle.config.parse({ demo: true })).hosts).toEqual(Array(6).fill('market.demo.invalid'))
  })
})

it.each(['ETH/USD', 'BTC/USD', 'DOT/USD', 'SOL/USD', 'PHA/USD'])('reads %s from every market of the demo', async (pair) => {
  const sources = EXCHANGE_IDS.slice()
  const { outputs, reasons } = await runBrick(priceOracle, {
    config: { pair, demo: true, sources, minSources: sources.length, convertTether: true },
    http: createDemoHttp({ clock: { nowMs: () => nowMs } }),
    nowMs,
  })
  expect(reasons).toEqual([])
  expect(outputs.price).toMatchObject({ sources: [...sources].sort() })
})

it.each(['mid', 'vwap'])('reads the %s of the demo’s markets that give it', async (measure) => {
  const config = priceOracle.config.parse({ demo: true, measure, convertTether: true, sources: EXCHANGE_IDS.slice() })
  const { outputs, reasons } = await runBrick(priceOracle, { config, http: createDemoHttp({ clock: { nowMs: () => nowMs } }), nowMs })
  expect(reasons).toEqual([])
  expect(outputs.price).toMatchObject({ amount: expect.stringMatching(/^3[3-7]\d\d/) })
})

it('offers the new name of a symbol where it is the same coin', () => {
  expect(check({ pair: 'MATIC/USD' })[0]?.fix).toEqual({ title: 'Use POL', path: 'pair', value: 'POL/USD' })
  expect(check({ pair: 'MKR/USD' })[0]?.fix).toBeUndefined()
})

describe('over a real connection', () => {
  let server: Loopback | undefined
  afterEach(() => server?.close())
  it('asks every market at once, and does not wait for one that hangs', async () => {
    server = await startLoopback((request, response) => {
      if (request.url !== '/slow') response.end(`{"price":"${request.url?.slice(1)}"}`)
    })
    const { origin, port } = server
    const http = createHttp({ clock: { nowMs: () => nowMs }, allow: (host, at) => host === '127.0.0.1' && at === port })
    const own = ['10', '11', '13', 'slow'].map((name, index) => ({ name: `m${index}`, url: `${origin}/${name}` }))
    const { outputs, reasons } = await runBrick(priceOracle, {
      config: { sources: [], custom: own, timeoutMs: 2_000, maxSpread: '30' },
      http,
      nowMs,
    })
    await http.close()
    expect(outputs.price).toMatchObject({ amount: '11', sources: ['m0', 'm1', 'm2'] })
    expect(reasons).toEqual([expect.stringContaining('m3 excluded')])
    expect(server.asked).toHaveLength(4)
  })
})
