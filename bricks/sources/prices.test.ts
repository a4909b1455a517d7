import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { swapPercentOf } from '../kit/onchain/bounds'
import { addressOf, BLOCK_MS, fakeChain, fakePool, fakeToken } from '../kit/onchain/fake-chain.fixture'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const MINUTE = 60_000
const START_MS = Date.UTC(2027, 0, 3)
const [TKN, DOLLAR, VAULT] = [101, 102, 103].map(addressOf)
const chain = 'eip155:1'
const LIQUIDITY = 1e24

/** A source is a pool or an exchange, with its price and its share of the confirmed liquidity in each minute from the start. */
const pool = (price = () => 1, share = () => 1, more = {}) => ({ kind: 'pool', price, share, ...more })
const exchange = (price = () => 1) => ({ kind: 'url', price })
const down = exchange(() => undefined)

async function readAt(minute, sources, settings = {}, given = {}) {
  const nowMs = START_MS + minute * MINUTE
  const minuteOf = (timeMs) => (timeMs - START_MS) / MINUTE
  // A full-range position holds liquidity × √price of the quote token, and liquidity / √price of the other.
  const balance = (power) => (holder, timeMs) => {
    const { price, share, holds = share } = sources[Number(holder) - 1]
    return (LIQUIDITY / 1e18) * holds(minuteOf(timeMs)) * price(minuteOf(timeMs)) ** power
  }
  const contracts = { [TKN]: fakeToken('TKN', 18, balance(-0.5)), [DOLLAR]: fakeToken('USD', 18, balance(0.5)) }
  const entries = sources.map(({ kind, price, share, historyMs, rate, shares = 1n, entry }, at) => {
    const named = { name: `s${at}`, ...entry }
    if (kind === 'url')
      return { request: { url: `https://s${at}.example/`, retries: 0 }, confirmed: { value: { path: '$.price', as: 'decimal' } }, ...named }
    if (kind === 'rate') {
      contracts[VAULT] = { 'convertToAssets(uint256)': () => BigInt(Math.round(rate * 1e6)), 'totalSupply()': () => shares }
      const reader = { call: 'convertToAssets(uint256)', argument: '1', decimals: 6, hasShares: true }
      return { kind, chain, contract: VAULT, ...reader, quote: 'USD', confirmed: { rate: '1.05', atMs: START_MS - MINUTE }, ...named }
    }
    const model = { price: (timeMs) => price(minuteOf(timeMs)), liquidity: (timeMs) => LIQUIDITY * share(minuteOf(timeMs)) }
    contracts[addressOf(at + 1)] = fakePool({ tokens: [TKN, DOLLAR], ...model, ...(historyMs && { historyMs }) })
    const [baseToken, quoteToken] = [TKN, DOLLAR].map((address, index) => ({ address, index, decimals: 18, symbol: 'TKN' }))
    return {
      kind,
      chain,
      contract: addressOf(at + 1),
      baseToken,
      quoteToken,
      quote: 'USD',
      minDepth: '1000',
      confirmedPrice: '1',
      ...named,
    }
  })
  const { http } = fakeHttp(({ url }) => {
    const price = sources[Number(/\d/.exec(url))].price(minute)
    return price === undefined ? { status: 500 } : { body: JSON.stringify({ price: price.toFixed(9) }) }
  })
  const notes = {}
  const config = { pair: 'TKN/USD', sources: entries, ...settings }
  const note = (name, text) => Object.assign(notes, { [name]: text })
  const result = await runBrick(brick, { config, http, chain: fakeChain(contracts, () => nowMs), nowMs, note, ...given }).catch(
    (fault) => ({ fault }),
  )
  return { value: Number(result.outputs?.value.amount), code: result.fault?.code, notes, reasons: result.reasons }
}

const ethAt = (price) => ({ inputs: { quoteETH: { amount: String(price), base: 'ETH', quote: 'USD', timeMs: START_MS, sources: [] } } })

const FALLS = {
  sudden: (minute) => (minute < 0 ? 1 : 0.15),
  gradual: (minute) => 0.15 ** (Math.min(Math.max(minute, 0), 30) / 30),
}
const LIQUIDITIES = {
  stays: {},
  leaves: { share: (minute) => (minute < 0 ? 1 : 0.02) },
  'overwrites the history': { historyMs: (timeMs) => (timeMs < START_MS ? 86_400_000 : 10 * MINUTE) },
}

describe.each(Object.keys(FALLS))('a %s fall of 85 percent', (speed) => {
  const price = FALLS[speed]
  const lists = Object.keys(LIQUIDITIES).flatMap((liquidity) => ['P', 'PP', 'PE', 'PPE', 'PEE', 'PPEE'].map((list) => [list, liquidity]))

  it.each(lists)('reaches the value of %s without a false alarm, while liquidity %s', async (list, liquidity) => {
    const sources = [...list].map((kind) => (kind === 'P' ? pool(price, undefined, LIQUIDITIES[liquidity]) : exchange(price)))
    const endMinute = (speed === 'sudden' ? 0 : 30) + 31
    let previous = 1
    // The pools are read two blocks back, and must show a move for a minute or two. An alert takes three minutes.
    for (const minute of [3, 6, 15, 29, 31, 45, 61].filter((each) => each <= endMinute)) {
      const { value, code, notes } = await readAt(minute, sources)
      expect([code, Object.values(notes).filter((note) => note.startsWith('source'))], `minute ${minute}`).toEqual([undefined, []])
      expect(value, `minute ${minute}`).toBeLessThanOrEqual(previous * 1.05)
      expect(value).toBeGreaterThan(price(minute) * 0.999)
      previous = value
    }
    expect(previous).toBeCloseTo(0.15, 3)
  })

  it('is followed by a pool whose history has shrunk to two minutes', async () => {
    const short = pool(price, undefined, { historyMs: () => 2 * MINUTE })
    expect((await readAt(40, [short])).value).toBeCloseTo(0.15, 3)
    expect((await readAt(15, [short, exchange(price)])).value).toBeCloseTo(price(15), 3)
  })

  it('is followed by thin pools and an exchange, while another exchange is halted', async () => {
    const thin = pool(price, undefined, LIQUIDITIES.leaves)
    const { value, notes } = await readAt(70, [thin, thin, exchange(price), exchange()])
    expect([value, notes.s3]).toEqual([expect.closeTo(0.15, 3), 'source_deviates'])
  })

  it('is confirmed by pools whose positions it has left', async () => {
    const outOfRange = pool(price, (minute) => (minute < 0 ? 1 : 0), { holds: () => 0.1 })
    expect(await readAt(70, [outOfRange, outOfRange, exchange(price)])).toMatchObject({ value: 0.15, notes: { s0: 'pool_too_thin' } })
    expect((await readAt(70, [outOfRange])).code).toBe('pool_too_thin')
  })
})

it('gives a price that a right source supports, or none, whatever one pool or exchange does and however many others are down', async () => {
  const step = fc.record({
    from: fc.integer({ min: -40, max: 0 }),
    minutes: fc.constantFrom(0.2, 1, 5, 60),
    factor: fc.constantFrom(0.01, 0.5, 0.9, 1.1, 2, 10),
  })
  const scenario = fc.record({
    steps: fc.array(step, { minLength: 1, maxLength: 2 }),
    share: fc.constantFrom(undefined, 1, 0.02, 0),
    others: fc.array(
      fc.constantFrom(
        pool(),
        exchange(),
        down,
        pool(undefined, () => 0.02),
        pool(
          () => 0.5,
          () => 0,
        ),
      ),
      { minLength: 1, maxLength: 3 },
    ),
  })
  const property = fc.asyncProperty(scenario, async ({ steps, share, others }) => {
    const price = (minute) => steps.find(({ from, minutes }) => minute >= from && minute < from + minutes)?.factor ?? 1
    const { value, code } = await readAt(0, [share === undefined ? exchange(price) : pool(price, () => share), ...others])
    if (code) expect(['too_few_sources', 'sources_disagree']).toContain(code)
    else expect(Math.abs(value - 1)).toBeLessThanOrEqual(0.05)
  })
  await fc.assert(property, { numRuns: 300, seed: 91 })
})

it('moves by no more than the deploy sheet says if a swap moves the only pool tenfold for one block', async () => {
  const isSwapped = (minute) => minute >= 0 && minute < BLOCK_MS / MINUTE
  const most = swapPercentOf({ kind: 'pool', windowMs: 30 * MINUTE }) / 100
  for (const [factor, minute] of [10, 0.1].flatMap((each) => [0.6, 1, 2, 20].map((at) => [each, at]))) {
    const price = (at) => (isSwapped(at) ? factor : 1)
    expect(Math.abs((await readAt(minute, [pool(price)])).value - 1)).toBeLessThanOrEqual(most)
    // A swap beyond every position leaves no depth in its block. It neither passes for a fall nor switches the pool off.
    expect((await readAt(minute, [pool(price, (at) => (isSwapped(at) ? 0 : 1))])).value).toBe(1)
    expect((await readAt(minute, [pool(price), exchange(() => factor ** 0.15)])).code).toBe('sources_disagree')
    for (const minutes of [2, 10]) {
      const fallen = pool((at) => 0.15 * price(at), undefined, { historyMs: () => minutes * MINUTE })
      expect(Math.abs((await readAt(minute, [fallen])).value / 0.15 - 1)).toBeLessThanOrEqual(most)
    }
  }
})

it('does not let a swap on top of an ordinary drift confirm a wrong exchange', async () => {
  const price = (minute) => (1 + (minute - 10) / 1000) * (minute >= 9.4 && minute < 9.6 ? 10 : 1)
  expect((await readAt(10, [pool(price, undefined, { historyMs: () => 2 * MINUTE }), exchange(() => 2.5)])).value).toBeNaN()
})

it.each([
  ['an empty pool', [pool(undefined, () => 0)], 'pool_empty'],
  [
    'an empty pool that agrees with a wrong exchange',
    [
      pool(
        () => 0.5,
        () => 0,
      ),
      exchange(() => 0.5),
      down,
    ],
    'too_few_sources',
  ],
  [
    'a thin pool and an exchange against a deep pool',
    [
      pool(
        () => 0.5,
        () => 0.02,
      ),
      exchange(() => 0.5),
      pool(),
    ],
    'sources_disagree',
  ],
  [
    'thin pools against an exchange',
    [
      ...[1, 2].map(() =>
        pool(
          () => 0.2,
          () => 0.02,
        ),
      ),
      exchange(),
    ],
    'too_few_sources',
  ],
  ['a stuck pool beside an exchange that is down', [pool(), pool(() => 0.5), down], 'sources_disagree'],
])('gives no price for %s', async (_, sources, code) => {
  expect((await readAt(0, sources)).code).toBe(code)
})

it('follows a fall of thin pools that is above their confirmed price, or that only their currency shows', async () => {
  const share = (minute) => (minute < 0 ? 1 : 0.02)
  expect((await readAt(20, [pool((minute) => (minute < 0 ? 3 : 1.2), share)])).value).toBeCloseTo(1.2, 3)
  const inEth = pool(undefined, share, { entry: { quote: 'ETH', confirmedQuote: { pair: 'ETH/USD', price: '2000' } } })
  expect((await readAt(40, [inEth], {}, ethAt(1000))).value).toBe(1000)
  expect((await readAt(40, [inEth], {}, ethAt(2000))).code).toBe('pool_too_thin')
})

it('does not pass a fall of ETH on to a token that keeps its price, or else warns', async () => {
  const inEth = pool((minute) => (minute < 0 ? 1 : 1 / 0.7), undefined, { entry: { quote: 'ETH' } })
  expect((await readAt(3, [inEth, inEth, exchange()], {}, ethAt(0.7))).value).toBe(1)
  expect((await readAt(3, [inEth, inEth, down], {}, ethAt(0.7))).reasons.at(-1)).toContain('Warning: The price is a pool’s average times')
})

describe('a rate', () => {
  const vault = (rate, more = {}) => ({ kind: 'rate', rate, ...more })

  it('passes every fall, and gives its limit after a donation', async () => {
    expect((await readAt(0, [vault(0.01)])).value).toBe(0.01)
    expect(await readAt(0, [vault(1.75)])).toMatchObject({ value: 1.0605, notes: { s0: 'rate_above_limit' } })
    expect((await readAt(365 * 1440, [vault(1.75)])).value).toBe(1.1655)
    expect((await readAt(365 * 1440, [vault(1.05)])).reasons).toEqual([expect.stringContaining('A donation could raise')])
    expect((await readAt(0, [vault(1, { shares: 0n })])).code).toBe('rate_missing')
  })

  it('only limits the market price, and never stands in for it', async () => {
    const lowerOf = (rate, market) => readAt(0, [rate, exchange(() => market), exchange(() => market)], { lowerOfBoth: true })
    expect((await lowerOf(vault(1.05), 0.4)).value).toBe(0.4)
    expect((await lowerOf(vault(1.05), 2)).value).toBe(1.05)
    expect(await lowerOf(vault(0), 0.4)).toMatchObject({ value: 0.4, notes: { 's0 rate': 'rate_missing' } })
    expect((await lowerOf(vault(1.05), undefined)).code).toBe('too_few_sources')
  })
})

it('inverts and converts a source, and loses only that source without its currency’s price', async () => {
  const sources = [{ ...exchange(() => 4), entry: { invert: true, quote: 'ETH' } }, exchange(() => 500), exchange(() => 501)]
  expect(await readAt(0, sources, {}, ethAt(2000))).toMatchObject({ value: 500, notes: { s0: '500' } })
  expect(await readAt(0, sources)).toMatchObject({ value: 500.5, notes: { s0: 'quote_price_missing' } })
})

it('refuses the state of a chain that has halted', async () => {
  expect((await readAt(0, [pool()], {}, { nowMs: START_MS + 11 * MINUTE })).code).toBe('block_too_old')
})

it('converts nothing with a currency’s price of zero', async () => {
  expect((await readAt(0, [{ ...exchange(), entry: { quote: 'ETH' } }], {}, ethAt(0))).code).toBe('quote_price_missing')
})

it.each([
  ['still shows a fall after its currency has risen', 0.5, 'ETH/USD', 8000, expect.closeTo(4000, -1)],
  ['shows no fall by a price that was confirmed in another pair', 1, 'ETH/EUR', 1000, Number.NaN],
])('a thin pool %s', async (_, price, pair, eth, expected) => {
  const entry = { quote: 'ETH', confirmedQuote: { pair, price: '2000' } }
  expect(
    (
      await readAt(
        0,
        [
          pool(
            () => price,
            () => 0.02,
            { entry },
          ),
        ],
        {},
        ethAt(eth),
      )
    ).value,
  ).toEqual(expected)
})
