import { expect, it } from 'vitest'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import priceOracle from '.'
import version1 from './v1'

const movedMs = Date.UTC(2026, 9, 1)
const hostsOf = (config: Record<string, unknown>) => version1.permissions?.(version1.config.parse(config)).hosts
const differs = (settings: Record<string, unknown>) => version1.replaced.differs(version1.config.parse(settings))

/** The addresses that are asked for a pair. */
async function asked(config: Record<string, unknown>, nowMs: number) {
  const { http, asked: requests } = fakeHttp(() => ({ body: '{}' }))
  await runBrick(version1, { config: { minSources: 1, ...config }, http, nowMs }).catch(() => {})
  return requests.map(({ url }) => url)
}

it('asks OKX for the dollar market that it had, and for that of USDC since', async () => {
  const market = (name: string) => [`https://www.okx.com/api/v5/market/ticker?instId=${name}`]
  expect(await asked({ sources: ['okx'] }, movedMs - 1)).toEqual(market('ETH-USD'))
  expect(await asked({ sources: ['okx'] }, movedMs)).toEqual(market('ETH-USDC'))
  expect(await asked({ sources: ['okx'], demo: true }, movedMs)).toEqual([
    'https://market.demo.invalid/okx/api/v5/market/ticker?instId=ETH-USD',
  ])
})
it('leaves out a coin that it cannot convert where prices are to be converted', async () => {
  const replies: Record<string, unknown> = {
    'www.okx.com': { code: '0', data: [{ last: '3600', ts: String(movedMs) }] },
    'api.exchange.coinbase.com': { price: '3500', time: new Date(movedMs).toISOString() },
  }
  const { http } = fakeHttp(({ url }) => ({ body: JSON.stringify(replies[new URL(url).host]) }))
  const config = { sources: ['okx', 'coinbase'], minSources: 1, convertTether: true }
  const { outputs } = await runBrick(version1, { config, http, nowMs: movedMs })
  expect(outputs.price).toMatchObject({ amount: '3500', sources: ['coinbase'] })
})
it('asks by the names that markets have, where another was always refused', async () => {
  expect(await asked({ sources: ['coinbase', 'bitfinex'], pair: 'CELO/USD' }, movedMs)).toEqual([
    'https://api.exchange.coinbase.com/products/CGLD-USD/ticker',
    'https://api-pub.bitfinex.com/v2/ticker/tCELO:USD',
  ])
  expect(await asked({ sources: ['bitfinex'], pair: 'BCH/USD' }, movedMs)).toEqual(['https://api-pub.bitfinex.com/v2/ticker/tBCHN:USD'])
})
it('still reaches the hosts that its owners signed for', () => {
  expect(hostsOf({})).toEqual(['api.exchange.coinbase.com', 'api.kraken.com', 'www.bitstamp.net', 'www.okx.com'])
  expect(hostsOf({ pair: 'GTC/USD', sources: ['gate'] })).toEqual(['api.gateio.ws'])
})
it.each([
  [{}, /one market is down/],
  [{ pair: 'GTC/USD', sources: ['gate', 'kraken'] }, /GTC_USDT is a different pair on Gate/],
  [{ sources: ['okx', 'kraken'] }, /in USDC/],
  [{ sources: ['coinbase', 'kraken', 'gemini'] }, /frozen ticker/],
  [{ sources: ['coingecko'] }, /for a minute/],
  [{ sources: ['coinbase'], measure: 'mid' }, /last trade/],
])('says of %j what the newest version does otherwise', (settings, words) => {
  expect(differs(settings)).toMatch(words)
})
it('says nothing of what stays the same', () => {
  expect(differs({ demo: true })).toBeUndefined()
})
it('leaves the markets that one chose, and takes those of version 2 for its own first ones', () => {
  const { upgrade } = version1.replaced
  expect(upgrade({ pair: 'BTC/USD', minSources: 3, sources: ['coinbase', 'kraken', 'bitstamp', 'okx'] })).toEqual({
    pair: 'BTC/USD',
    minSources: 3,
  })
  expect(upgrade({ sources: ['okx'] })).toEqual({ sources: ['okx'] })
  const demo = { demo: true }
  expect({ minSources: 3, ...priceOracle.config.parse(upgrade(demo)) }).toMatchObject(version1.config.parse(demo))
})
