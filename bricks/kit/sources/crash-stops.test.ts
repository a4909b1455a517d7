import { describe, expect, it } from 'vitest'
import priceOracle from '../../price-oracle'
import sources from '../../sources'
import { marketEntry, poolEntry, rateEntry, urlEntry } from '../../sources/entries.fixture'
import { addressOf, fakeChain, fakePool, fakeToken } from '../onchain/fake-chain.fixture'
import { fakeHttp, runBrick } from '../run-brick.fixture'

const NOW_MS = Date.UTC(2027, 0, 3)
const CRASH_MS = NOW_MS - 600_000
const stopsOf = (brick, config) => brick.source.crashStops(brick.config.parse(config))
const range = (count: number) => Array.from({ length: count }, (_, index) => index)

/** Ten minutes ago, the price fell from 1. No two exchanges are within 25 %, and the pools show the price of the first unless they are thin. */
const PRICES = [0.2, 0.1, 0.29, 0.14]

async function stopsInCrash(brick, config, isThin = false): Promise<boolean> {
  const liquidity = (timeMs: number) => (isThin && timeMs > CRASH_MS ? 1e18 : 1e24)
  // A thin pool has stopped at the end of its positions.
  const price = (timeMs: number) => (timeMs < CRASH_MS ? 1 : [PRICES[0], 0.6][Number(isThin)])
  const [base, quote] = [addressOf(101), addressOf(102)]
  const contracts = {
    [base]: fakeToken('TKN', 18, () => 1e6),
    [quote]: fakeToken('USD', 18, () => 1e6),
    [addressOf(9)]: { 'getRate()': () => 10n ** 18n },
    ...Object.fromEntries([1, 2, 3].map((number) => [addressOf(number), fakePool({ tokens: [base, quote], price, liquidity })])),
  }
  const { http } = fakeHttp(({ url }) => ({ body: JSON.stringify({ price: PRICES[Number(/\d/.exec(url))] }), receivedAtMs: NOW_MS }))
  return runBrick(brick, { config, http, chain: fakeChain(contracts, () => NOW_MS), nowMs: NOW_MS }).then(
    () => false,
    (fault) => {
      expect(['sources_disagree', 'too_few_sources', 'pool_too_thin']).toContain(fault.code)
      return true
    },
  )
}

const apis = (count: number) => range(count).map((index) => urlEntry(`s${index}`, { guards: { range: { min: '0.001', max: '' } } }))
const pools = (count: number) => range(count).map((index) => poolEntry(index + 1))
const PAIR = { pair: 'TKN/USD' }
const MIXED = { ...PAIR, lowerOfBoth: true, sources: [rateEntry(9), ...apis(3)] }

describe('a made-up crash stops exactly the lists that are warned of', () => {
  const SETTINGS = [{}, { spreadLimit: '25' }, { spreadLimit: '200' }, { minSources: 3 }, { minSources: 4 }, { maxSpread: '0' }]
  const mixes = range(5).flatMap((exchanges) => range(4).map((count) => [...apis(exchanges), ...pools(count)]))

  it.each(SETTINGS)('Sources with %j', async (settings) => {
    for (const list of mixes.filter(({ length }) => length >= (settings.minSources ?? 1))) {
      const config = { ...PAIR, sources: list, ...settings }
      const stops = (await stopsInCrash(sources, config)) || (await stopsInCrash(sources, config, true))
      expect(stopsOf(sources, config).length > 0, list.map(({ name }) => name).join()).toBe(stops)
    }
  })

  it.each([
    [{ name: 'TKN / USD', sources: apis(3) }, /^Turn on “Market price”\.$/],
    [{ name: 'TKN / USD', sources: apis(3), isPrice: true }, /^$/],
    [{ ...PAIR, sources: apis(3), maxSpreadAbs: '0.01' }, /^Set “Absolute spread” to 0\.$/],
    [{ ...PAIR, sources: apis(3), maxSpreadAbs: '0.01', spreadLimit: '25' }, /^Set “Absolute spread” to 0, and clear “Spread limit”\.$/],
    [{ name: 'TKN / USD', sources: apis(3), maxSpreadAbs: '0.01' }, /^Set “Absolute spread” to 0\. Also turn on “Market price”\.$/],
    [{ ...PAIR, sources: apis(3), maxSpreadAbs: '0' }, /^$/],
    [MIXED, /^Set “Spread limit” to 200/],
    [{ ...MIXED, spreadLimit: '200' }, /^$/],
    [{ ...MIXED, sources: [rateEntry(9), ...pools(1)] }, /^Add three/],
    [{ ...PAIR, sources: [...apis(3), ...pools(2)], minSources: 4 }, /^Set “Min sources” to 3\.$/],
    [{ ...PAIR, sources: [...apis(2), ...pools(2)], spreadLimit: '50' }, /^Add a third.* Clear “Spread limit”/],
    [{ ...PAIR, sources: [...apis(2), urlEntry('s1', { name: 'Twin' })] }, /^Add a third/],
  ])('list %# is told what to change', async (config, remedy) => {
    const stops = stopsOf(sources, config)
    expect(stops.map((stop) => stop.remedy).join(' ')).toMatch(remedy)
    expect(await stopsInCrash(sources, config, true)).toBe(stops.length > 0)
  })

  it('Price oracle', async () => {
    const all = [{}, { spreadLimit: '0' }, { spreadLimit: '25' }, { spreadLimit: '200' }, { allowNegative: true }]
    for (const settings of all)
      for (const count of [1, 2, 3, 4]) {
        const custom = range(count).map((index) => ({ name: `s${index}`, url: `https://s${index}.example/` }))
        const config = { ...PAIR, sources: [], custom, minSources: Math.min(count, 3), ...settings }
        expect(stopsOf(priceOracle, config).length > 0, `${count} ${JSON.stringify(settings)}`).toBe(
          await stopsInCrash(priceOracle, config),
        )
      }
  })
})

it('counts the markets in one unconverted stablecoin as one, and checks both pairs of a cross rate', () => {
  const config = { pair: 'ETH/USD', sources: ['coinbase', 'gate', 'mexc'] }
  expect(stopsOf(priceOracle, config)).toMatchObject([{ remedy: expect.stringContaining('Convert to dollars') }])
  expect(stopsOf(priceOracle, { ...config, convertTether: true })).toEqual([])
  const cross = stopsOf(priceOracle, { pair: 'ETH/BTC', via: 'USD', sources: ['coinbase', 'kraken'], minSources: 2 })
  expect(cross.map(({ subject }) => subject)).toEqual(['ETH/USD', 'BTC/USD'])
})

it('does not warn of demo markets, and takes neither a rate nor another number for a market price', () => {
  expect(stopsOf(priceOracle, { pair: 'ETH/USD', sources: ['coinbase', 'kraken'], minSources: 2, demo: true })).toEqual([])
  expect(stopsOf(sources, { ...PAIR, sources: ['coinbase', 'kraken'].map((id) => marketEntry(id, { demo: true })) })).toEqual([])
  expect(stopsOf(sources, { ...PAIR, sources: [rateEntry(9)] })).toBeUndefined()
  expect(stopsOf(sources, { name: 'Rainfall', sources: [urlEntry('a'), urlEntry('b')] })).toBeUndefined()
})
