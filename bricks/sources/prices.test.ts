import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { swapPercentOf } from '../kit/onchain/bounds'
import { BLOCK_MS } from '../kit/onchain/fake-chain.fixture'
import brick from '.'
import { down, ethAt, exchange, FALLS, LIQUIDITIES, MINUTE, pool, readWith, START_MS } from './markets.fixture'

const readAt = (...args) => readWith(brick, ...args)

describe.each(Object.keys(FALLS))('a %s fall of 85 percent', (speed) => {
  const price = FALLS[speed]
  // Several pools alone stop once they are thin. A pool lags too far behind a fast fall to confirm one exchange, or two if it has no vote.
  const followed = {
    sudden: { stays: 'P PP PE PPE PEE PPEE', otherwise: 'P PE PPE PEE PPEE' },
    gradual: { stays: 'P PP PPE PEE PPEE', otherwise: 'P PEE' },
  }[speed]
  const lists = Object.keys(LIQUIDITIES).flatMap((liquidity) =>
    `${followed[liquidity] ?? followed.otherwise} PPPEEE`.split(' ').map((list) => [list, liquidity]),
  )

  it.each(lists)('reaches the value of %s without blaming a source, while liquidity %s', async (list, liquidity) => {
    const sources = [...list].map((kind) => (kind === 'P' ? pool(price, undefined, LIQUIDITIES[liquidity]) : exchange(price)))
    const endMinute = (speed === 'sudden' ? 0 : 30) + 31
    let previous = 1
    // The pools are read two blocks back, and must show a move for a minute or two. An alert takes three minutes.
    for (const minute of [speed === 'sudden' ? 3 : 4, 6, 15, 29, 31, 45, 61].filter((each) => each <= endMinute)) {
      const { value, code, notes } = await readAt(minute, sources)
      expect([code, Object.values(notes).filter((note) => note === 'source_deviates')], `minute ${minute}`).toEqual([undefined, []])
      expect(value, `minute ${minute}`).toBeLessThanOrEqual(previous * 1.05)
      expect(value).toBeGreaterThan(price(minute) * 0.999)
      previous = value
    }
    expect(previous).toBeCloseTo(0.15, 3)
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

it('does not pass a fall of ETH on to a token that keeps its price, or else warns', async () => {
  const inEth = pool((minute) => (minute < 0 ? 1 : 1 / 0.7), undefined, { entry: { quote: 'ETH' } })
  expect((await readAt(3, [inEth, inEth, exchange()], {}, ethAt(0.7))).value).toBeCloseTo(1, 3)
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
