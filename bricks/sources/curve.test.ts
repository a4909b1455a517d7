import { describe, expect, it } from 'vitest'
import { Fault } from '../kit'
import { describeBounds } from '../kit/onchain/bounds'
import { mockCurvePool } from '../kit/onchain/curve-pool.fixture'
import { addressOf, fakeChain } from '../kit/onchain/fake-chain.fixture'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import { sourcesConfig } from '../kit/sources/schema'
import brick from '.'

const NOW_MS = Date.UTC(2026, 10, 20)

/** Returns a pool, and a function that runs the brick on it. The quote coin is USDC, and the exchange answers only if it has a price. */
function setUp({ base = 1, quote = 0, decimals = [6, 18], rates = decimals.map(() => 1), isLegacy = false }) {
  const pool = mockCurvePool({ decimals, rates: [...rates], isLegacy })
  const token = (index: number) => ({
    address: addressOf(index),
    decimals: decimals[index],
    index,
    symbol: index === base ? 'TKN' : 'USDC',
  })
  const entry = {
    kind: 'curve',
    name: 'Curve',
    chain: 'eip155:1',
    contract: addressOf(8),
    baseToken: token(base),
    quoteToken: token(quote),
    quote: 'USDC',
    minDepth: '20000',
    confirmedPrice: String(rates[base] / rates[quote]),
    averageMs: 866_000,
    isLegacy,
    confirmed: { rate: String(rates[base]), atMs: NOW_MS },
  }
  const chain = fakeChain({ [entry.contract]: pool.views }, () => NOW_MS)
  async function run({ exchange = 0, usdc = 1 } = {}) {
    const { http } = fakeHttp(() => ({ body: JSON.stringify({ price: String(exchange), time: new Date(NOW_MS) }) }))
    const sources = [entry, ...(exchange ? [{ kind: 'market', name: 'Coinbase', exchange: 'coinbase', pair: 'TKN/USD' }] : [])]
    const inputs = { quoteUSDC: { amount: String(usdc), base: 'USDC', quote: 'USD', timeMs: NOW_MS, sources: [] } }
    const notes: Record<string, string> = {}
    const note = (name: string, text: string) => Object.assign(notes, { [name]: text })
    const given = { config: { pair: 'TKN/USD', sources }, inputs, chain, http, nowMs: NOW_MS, note }
    const { outputs, reasons, code } = await runBrick(brick, given).catch((error) =>
      error instanceof Fault ? error : Promise.reject(error),
    )
    return { price: outputs && Number(outputs.value.amount), code, reasons, note: notes.Curve }
  }
  return { pool, run, bounds: describeBounds(sourcesConfig.parse({ pair: 'TKN/USD', sources: [entry] }), NOW_MS).join(' ') }
}

const ORDERS = [
  { base: 0, quote: 1 },
  { base: 1, quote: 0 },
]

it.each([
  ...[0, 1, 2].flatMap((base) => [1, 2].map((step) => ({ base, quote: (base + step) % 3, decimals: [6, 18, 8], rates: [1, 1.2, 0.5] }))),
  ...ORDERS.map((order) => ({ ...order, decimals: [6, 18], rates: [1, 1], isLegacy: true })),
])('prices coin $base in coin $quote, with the decimals $decimals and the rates $rates', async (options) => {
  const { base, quote, rates } = options
  const { pool, run } = setUp(options)
  pool.sell(base, quote, 0.99)
  pool.wait(86_400)
  expect((await run()).price).toBeCloseTo((0.99 * rates[base]) / rates[quote], 6)
})

describe.each(ORDERS)('with the token as coin $base', (order) => {
  const { base, quote } = order

  it.each([0.9, 0.6, 0.15])('follows its fall to %d together with an exchange, within the max spread', async (exchange) => {
    const { pool, run } = setUp(order)
    pool.sell(base, quote, exchange)
    let last = 1
    for (const seconds of [12, 60, 300, 900, 1800, 7200]) {
      pool.wait(seconds)
      const { price } = await run({ exchange })
      expect(price).toBeLessThanOrEqual(last * 1.05)
      expect(price).toBeGreaterThanOrEqual(exchange * 0.999)
      last = price
    }
    expect(last).toBeCloseTo(exchange, 3)
  })

  it.each([0.9, 0.6, 0.15])('stays at its own price while the quote coin falls to %d', async (usdc) => {
    const { pool, run } = setUp(order)
    pool.sell(quote, base, usdc)
    for (const seconds of [12, 60, 300, 900, 1800, 7200]) {
      pool.wait(seconds)
      expect((await run({ exchange: 1, usdc })).price).toBeCloseTo(1, 1)
      const { price = 1 } = await run({ usdc })
      expect(price).toBeCloseTo(1, 1)
    }
  })

  it('moves by under 2 % after a swap that lasts one block', async () => {
    for (const [from, to] of [
      [0, 1],
      [1, 0],
    ]) {
      const { pool, run } = setUp(order)
      pool.sell(from, to, 0.1)
      pool.wait(12)
      expect((await run()).price).toBeUndefined()
      pool.sell(to, from, 1)
      expect(Math.abs((await run()).price - 1)).toBeLessThan(0.02)
    }
  })

  it('follows a fall alone although the pool is thin, and warns of the lag', async () => {
    const { pool, run } = setUp(order)
    pool.sell(base, quote, 0.15)
    pool.wait(600)
    const { price, note, reasons } = await run()
    expect(price).toBeCloseTo(base === 0 ? 0.667 : 0.575, 2)
    expect(note).toBe('pool_too_thin')
    expect(reasons.join()).toContain('lags behind its price of 0.15')
  })

  it('refuses an average whose input is wrong, also after a trade has corrected that', async () => {
    const { pool, run } = setUp(order)
    pool.inputs = [1, 2]
    expect((await run()).code).toBe('pool_average_wrong')
    pool.wait(600)
    pool.sell(0, 1, 0.9999)
    expect((await run()).code).toBe('pool_average_wrong')
    pool.wait(3600)
    expect((await run()).price).toBeCloseTo(1, 1)
  })
})

it('gives no price from an average at its cap, and then confirms only the price at which the pool trades', async () => {
  const { pool, run } = setUp({ base: 0, quote: 1 })
  pool.sell(0, 1, 0.15)
  pool.wait(7200)
  expect((await run()).code).toBe('pool_off_peg')
  expect((await run({ exchange: 0.151 })).price).toBe(0.151)
  expect((await run({ exchange: 0.4 })).code).toBe('too_few_sources')
})

it('accepts an input that overstates a depeg, as it does after one large trade', async () => {
  const { pool, run } = setUp({})
  pool.sell(1, 0, 0.5)
  pool.inputs = [1, 0.45]
  pool.wait(600)
  expect((await run()).price).toBeCloseTo(0.725, 2)
})

it('limits a donation to the token’s vault, and lets its loss through', async () => {
  const { pool, run, bounds } = setUp({ rates: [1, 1.2] })
  expect(bounds).toContain('A donation can raise the rate of TKN in Curve to at most 1.212.')
  pool.rates[1] = 2
  expect(await run()).toMatchObject({ price: 1.212, note: 'rate_above_limit' })
  pool.rates[1] = 0.9
  expect((await run()).price).toBe(0.9)
})

it.each([
  ['pool_empty', { balances: [500, 500] }],
  ['pool_too_thin', { balances: [20_000, 20_000] }],
  ['pool_history_short', { averageS: 60 }],
  ['contract_unreadable', { averages: [1, Number.NaN] }],
])('fails with %s', async (code, change) => {
  const { pool, run } = setUp({})
  Object.assign(pool, change)
  expect((await run()).code).toBe(code)
})

it('does not believe the fall of a pool that its providers have mostly left', async () => {
  const { pool, run } = setUp({})
  pool.balances = [4000, 4000]
  pool.sell(1, 0, 0.5)
  pool.wait(3600)
  expect((await run()).code).toBe('pool_too_thin')
})

it('accepts an average over exactly ten minutes', async () => {
  const { pool, run } = setUp({})
  pool.averageS = 600
  expect((await run()).price).toBe(1)
})

it.each([
  ['input', 'inputs', 0.97],
  ['input', 'inputs', 1.03],
  ['average', 'averages', 0.97],
  ['average', 'averages', 1.03],
])('refuses an %s that is 3 percent from a pool at its peg (%s: %d)', async (_, field, price) => {
  const { pool, run } = setUp({})
  pool[field] = [1, price]
  expect((await run()).code).toBe('pool_average_wrong')
  pool[field] = [1, (2 + price) / 3]
  expect((await run()).code).toBeUndefined()
})
