import { describe, expect, it } from 'vitest'
import type { Brick } from '../kit'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import { DAY_MS } from '../kit/time/day'
import priceOracle from '.'

const nowMs = Date.UTC(2026, 10, 22, 14, 32)
type Settings = Record<string, unknown>

/** Runs the brick with one own source for each reply. `source` holds settings for all of them. */
async function priceOf(replies: readonly unknown[], config: Settings = {}, source: Settings = {}) {
  const custom = replies.map((_, index) => ({ name: `s${index}`, url: `https://s${index}.test/${index}`, ...source }))
  const { http } = fakeHttp(({ url }) => ({ body: JSON.stringify(replies[Number(url.at(-1))]), receivedAtMs: nowMs }))
  const { outputs } = await runBrick(priceOracle, { config: { sources: [], custom, minSources: 1, ...config }, http, nowMs })
  return outputs.price
}
const quotes = (...prices: number[]) => prices.map((price) => ({ price }))

describe('sources that disagree', () => {
  it.each(['lower', 'upper', 'mean-of-two'])('are refused without a majority, with the median %s', async (convention) => {
    for (const prices of [quotes(1085.7, 1.083), quotes(100, 101, 150, 151), quotes(1, 4, 13), quotes(100, 105.01), quotes(-1, 1)])
      await expect(priceOf(prices, { convention })).rejects.toMatchObject({ code: 'sources_disagree' })
  })
  it('are named with their prices', async () => {
    await expect(priceOf(quotes(1085.7, 1.083))).rejects.toThrow('The sources of ETH/USD disagree: s1 1.083, s0 1085.7.')
  })
  it('lose to a majority, and then do not count towards the minimum', async () => {
    const prices = quotes(1.083, 1085.7, 1.085)
    expect(await priceOf(prices)).toMatchObject({ amount: '1.085', sources: ['s0', 's2'] })
    await expect(priceOf(prices, { minSources: 3 })).rejects.toThrow(/1085.7 is not within 5/)
  })
  it('pass at exactly the max spread', async () => {
    expect(await priceOf(quotes(100, 105))).toMatchObject({ amount: '102.5' })
  })
  it('are never reduced to a minority by the outlier filter', async () => {
    expect(await priceOf(quotes(100, 101, 102), { outliers: '0.5' })).toMatchObject({ sources: ['s0', 's1', 's2'] })
    await expect(priceOf(quotes(1, 100, 101, 900), { outliers: '1' })).rejects.toMatchObject({ code: 'sources_disagree' })
  })
  it('are refused on the second pair of a cross rate', async () => {
    const { http } = fakeHttp(({ url }) => ({ body: JSON.stringify({ last: url.endsWith('eurusd') ? 1000 : 1, timestamp: nowMs / 1000 }) }))
    const config = { pair: 'ETH/EUR', via: 'USD', sources: ['gemini', 'bitstamp'], minSources: 2 }
    await expect(runBrick(priceOracle, { config, http, nowMs })).rejects.toThrow('The sources of EUR/USD disagree')
  })
})

describe('zero and negative prices', () => {
  const oil = quotes(-37.6, -37.7, -37.6, 18.3, 18.2)
  it('of a majority are refused unless they are allowed', async () => {
    for (const prices of [oil, quotes(0, 0, 18)])
      await expect(priceOf(prices)).rejects.toMatchObject({ remedy: expect.stringContaining('Allow zero and negative prices') })
    expect(await priceOf(oil, { allowNegative: true })).toMatchObject({ amount: '-37.6' })
    expect(await priceOf(quotes(0, 0, 18), { allowNegative: true })).toMatchObject({ amount: '0' })
  })
  it('of a minority only help to choose the median', async () => {
    expect(await priceOf(quotes(0, -1, 18, 18.1, 18.2))).toMatchObject({ amount: '18', sources: ['s2', 's3', 's4'] })
  })
  it('cannot be inverted if zero', async () => {
    await expect(priceOf(quotes(0), { allowNegative: true, inverse: true })).rejects.toMatchObject({ name: 'Fault' })
  })
})

describe('the age of an own source', () => {
  const old = nowMs - 21 * DAY_MS
  it.each([
    [[{ spreadProfilePrices: [{ bid: 1.02 }], ts: old }], '$[0].spreadProfilePrices[0].bid'],
    [{ date: '2026-10-30', rates: { USD: 1.021 } }, '$.rates.USD'],
    [{ price: 1, updatedAt: '2026-11-01T14:32:00Z', timestamp: nowMs }, '$.price'],
    [{ timestamp: nowMs, data: [{ id: 'a', usd: 1, last_updated_at: old / 1000 }] }, "$.data[?@.id=='a'].usd"],
    [{ time_last_update_unix: old / 1000, rates: { USD: 1 } }, '$..USD'],
  ])('is detected in %j', async (reply, path) => {
    await expect(priceOf([reply], {}, { path })).rejects.toThrow(/The price is 2\d(\.\d)?\sd old/)
    expect(await priceOf([reply], {}, { path, ignoreTime: true })).toMatchObject({ timeMs: nowMs })
  })
  it.each([
    { price: 1, created_at: old, ath_date: '2021-11-10', previous: { date: '2026-10-01' } },
    { price: 1, time: 12, date: '2027-03-19' },
  ])('is not taken from the unrelated fields of %j', async (reply) => {
    expect(await priceOf([reply])).toMatchObject({ timeMs: nowMs })
  })
  it('is not hidden by an update time in the future', async () => {
    await expect(priceOf([{ price: 1, updated_at: nowMs + DAY_MS }])).rejects.toThrow('in the future')
  })
  it('lets a daily rate pass a long weekend, and dates the price by it', async () => {
    const daily = { price: 1.083, date: '2026-11-17' }
    expect(await priceOf([daily])).toMatchObject({ timeMs: Date.UTC(2026, 10, 17) })
    expect(await priceOf([...quotes(1.08, 1.09), daily])).toMatchObject({ amount: '1.083', timeMs: Date.UTC(2026, 10, 17) })
  })
  it.each([
    ...['20.08.2026', '08/20/2026', '03/04/2026'].map((date) => [date, true] as const),
    ...['20.11.2026', '03/12/2026', '2026-09'].map((date) => [date, false] as const),
  ])('keeps a price dated %s without an order, and warns if it is too old in every order', async (date, warns) => {
    const { http } = fakeHttp(() => ({ body: JSON.stringify({ price: 1, date }), receivedAtMs: nowMs }))
    const config = { sources: [], custom: [{ name: 'bank', url: 'https://bank.test/' }], minSources: 1 }
    const result = await runBrick(priceOracle, { config, http, nowMs })
    expect(result.outputs.price).toMatchObject({ timeMs: nowMs })
    expect(JSON.stringify(result).includes('Warning: bank: “date” is at least')).toBe(warns)
  })
  it('follows the source’s date order', async () => {
    const dated = (source: Settings) => priceOf([{ price: 1, date: '11/10/2026' }], {}, { maxAgeMs: 20 * DAY_MS, ...source })
    expect(await dated({ dateOrder: 'mdy' })).toMatchObject({ timeMs: Date.UTC(2026, 10, 10) })
    await expect(dated({ dateOrder: 'dmy', timePath: '$.date' })).rejects.toThrow('old')
    await expect(dated({ timePath: '$.date' })).rejects.toThrow('holds no timestamp')
  })
  it('follows the source’s own path and max age, which require a timestamp', async () => {
    const source = { timePath: '$.meta.at', maxAgeMs: 60_000 }
    const dated = (at: unknown) => priceOf([{ price: 1, meta: { at } }], {}, source)
    expect(await dated(nowMs - 60_000)).toMatchObject({ timeMs: nowMs - 60_000 })
    for (const at of [nowMs - 60_001, nowMs + DAY_MS, null, undefined])
      await expect(dated(at)).rejects.toMatchObject({ code: 'too_few_sources' })
    await expect(priceOf(quotes(1), {}, { maxAgeMs: 60_000 })).rejects.toThrow('the reply has no timestamp')
  })
})

describe('a stablecoin’s dollar rate', () => {
  const config = { pair: 'TKN/USD', sources: ['binance', 'mexc'], minSources: 2, convertTether: true }
  const tickers = {
    kraken: (last) => ({ result: { USDTUSD: { c: [last] } } }),
    bitstamp: (last) => ({ last, timestamp: nowMs / 1000 }),
    coinbase: (price) => ({ price, time: new Date(nowMs).toISOString() }),
    TKNUSDT: (lastPrice) => ({ symbol: 'TKNUSDT', lastPrice, closeTime: nowMs }),
  }
  function convertAt(rates, more = {}) {
    const { http } = fakeHttp(({ url }) => {
      const [name, price] = Object.entries({ ...rates, TKNUSDT: '50' }).find(([name]) => url.includes(name)) ?? []
      return name ? { body: JSON.stringify(tickers[name](price)), receivedAtMs: nowMs } : { status: 503 }
    })
    return runBrick(priceOracle, { config: { ...config, ...more }, http, nowMs })
  }

  it.each([
    [{ kraken: '0.8', bitstamp: '1', coinbase: '1' }, '50'],
    [{ bitstamp: '1', coinbase: '1' }, '50'],
    [{ kraken: '0.8', bitstamp: '0.85', coinbase: '0.9' }, '42.5'],
  ])('is the median of %j', async (rates, amount) => {
    expect((await convertAt(rates)).outputs.price.amount).toBe(amount)
  })
  it('is never taken from one market', async () => {
    await expect(convertAt({ kraken: '0.8' })).rejects.toThrow('1 of 2 needed markets gave a price of USDT/USD')
    await expect(convertAt({ kraken: '0.8', bitstamp: '1' })).rejects.toThrow('The sources of USDT/USD disagree')
  })
  it('is taken from the one market that the settings name', async () => {
    expect((await convertAt({ kraken: '0.8', bitstamp: '1' }, { rateSources: ['kraken'] })).outputs.price.amount).toBe('40')
  })
})

describe('independent sources', () => {
  const configOf = (brick: Brick, hosts: string, minSources = 2, more = {}) => {
    const custom = [...hosts].map((host, at) => ({ name: `s${at}`, url: `https://${host}.test/${at}` }))
    return brick.config.parse({ pair: 'ETH/USD', sources: [], custom, minSources, ...more })
  }

  it('give their median while they are apart, with a note for health, unless the spread limit is 0', async () => {
    const { http } = fakeHttp(({ url }) => ({ body: `{"price":1${url.at(-1)}0}`, receivedAtMs: nowMs }))
    const notes: string[] = []
    const run = (more = {}) =>
      runBrick(priceOracle, { config: configOf(priceOracle, 'abc', 2, more), http, nowMs, note: (_, text) => notes.push(text) })
    expect((await run()).outputs.price).toMatchObject({ amount: '110' })
    expect(notes).toContain('sources_apart')
    await expect(run({ spreadLimit: '0' })).rejects.toMatchObject({ code: 'sources_disagree' })
  })

  it.each([
    ['abc', 3, true],
    ['abc', 2, false],
    ['abcd', 3, false],
    ['ab', 2, false],
    ['aab', 3, false],
  ])('the hosts %s with a minimum of %i get a warning that each is needed: %s', (hosts, minSources, isWarned) => {
    const issues = priceOracle.check({ config: configOf(priceOracle, hosts, minSources), inputs: {} })
    expect(issues.some(({ code }) => code === 'every_source_needed')).toBe(isWarned)
  })

  it.each([
    [{}, true],
    [{ timePath: '$.time' }, false],
    [{ maxAgeMs: 60_000 }, false],
    [{ timePath: '$.time', ignoreTime: true }, true],
  ])('one with %j is undated: %s', (settings, isUndated) => {
    const config = configOf(priceOracle, '', 1, { custom: [{ name: 'a', url: 'https://a.test/', ...settings }] })
    expect(priceOracle.source.endpoints(config)).toMatchObject([{ isUndated }])
  })

  it('do not include Binance.US beside Binance', () => {
    const config = configOf(priceOracle, '', 1, { pair: 'ETH/USDT', sources: ['binance', 'binanceus', 'kraken'] })
    expect(new Set(priceOracle.source.endpoints(config).map(({ provider }) => provider)).size).toBe(2)
  })
})
