import { describe, expect, it } from 'vitest'
import { ethAt, exchange, FALLS, LIQUIDITIES, MINUTE, pool, readWith } from '../markets.fixture'
import v2 from '../v2'

const readAt = (...args) => readWith(v2, ...args)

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
})

it('follows a fall of thin pools that is above their confirmed price, or that only their currency shows', async () => {
  const share = (minute) => (minute < 0 ? 1 : 0.02)
  expect((await readAt(20, [pool((minute) => (minute < 0 ? 3 : 1.2), share)])).value).toBeCloseTo(1.2, 3)
  const inEth = pool(undefined, share, { entry: { quote: 'ETH', confirmedQuote: { pair: 'ETH/USD', price: '2000' } } })
  expect((await readAt(40, [inEth], {}, ethAt(1000))).value).toBe(1000)
  expect((await readAt(40, [inEth], {}, ethAt(2000))).code).toBe('pool_too_thin')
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
