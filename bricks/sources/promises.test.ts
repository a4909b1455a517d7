// The two promises of the price rule, for random lists that the brick reads from fake exchanges and a fake chain.

import fc from 'fast-check'
import { expect, it } from 'vitest'
import brick from '.'
import { down, ethAt, exchange, pool, readWith } from './markets.fixture'

const SEED = Number(process.env.PHAT_TEST_SEED ?? 105)
const RUNS = Number(process.env.PHAT_TEST_RUNS ?? 400)
/** A pool’s ticks and the fake exchanges’ decimals round a price. */
const ROUNDING = 1.001

const factor = (maxPermille: number) => fc.integer({ min: -maxPermille, max: maxPermille }).map((power) => 10 ** (power / 1000))

/** A price that moves from `from` to `to`, at once or gradually, and may be still moving at minute 0. */
const pathOf = (from, to) => fc.record({ from, to, start: fc.integer({ min: -45, max: 0 }), minutes: fc.constantFrom(0.01, 5, 30) })
const priceAt =
  ({ from, to, start, minutes }) =>
  (minute: number) =>
    from * (to / from) ** Math.min(Math.max((minute - start) / minutes, 0), 1)

const KINDS = ['api', 'exchange', 'pool', 'eth pool', 'thin pool', 'short pool', 'lost api', 'lost pool']
const EXCHANGES = ['coinbase', 'kraken', 'bitstamp', 'gemini']
const isAnswering = ({ kind }) => !kind.startsWith('lost')
const isMarket = ({ kind }) => kind === 'api' || kind === 'exchange'

/** ETH moves from 4 to `eth` ten minutes before the run. */
function sourceOf({ kind, path }, at: number, eth = 4) {
  const price = priceAt(path)
  return {
    api: exchange(price),
    exchange: exchange(price, EXCHANGES[at]),
    pool: pool(price),
    'eth pool': pool(
      (minute) => price(minute) / (minute < -10 ? 4 : eth),
      () => 4,
      { entry: { quote: 'ETH' } },
    ),
    'thin pool': pool(price, () => 0.002, { holds: () => 1 }),
    'short pool': pool(price, undefined, { historyMs: () => 120_000 }),
    'lost api': down,
    'lost pool': pool(price, () => 0),
  }[kind]
}

/** Up to seven sources that follow one move, each at its own distance, and one that does anything. */
const lists = fc.record({ move: pathOf(fc.constant(1), factor(800)), apart: fc.constantFrom(0, 10, 40, 200) }).chain(({ move, apart }) => {
  const path = factor(apart).map((own) => ({ ...move, to: move.to * own }))
  const anyPrice = fc.oneof(
    factor(1000),
    factor(60),
    factor(60).map((own) => move.to * own),
  )
  return fc.record({
    right: fc.array(fc.record({ kind: fc.constantFrom(...KINDS), path }), { minLength: 1, maxLength: 7 }),
    wrong: fc.record({ kind: fc.constantFrom('api', 'exchange', 'pool', 'thin pool', 'short pool'), path: pathOf(anyPrice, anyPrice) }),
  })
})

it('never lets one wrong source take the value beyond the prices that the others have shown, however many are lost', async () => {
  let written = 0
  const property = fc.asyncProperty(
    lists,
    fc.constantFrom(undefined, 2, 3),
    fc.constantFrom(4, 2, 5),
    async ({ right, wrong }, typed, moved) => {
      const minSources = typed && Math.min(typed, right.length + 1)
      // Without any exchange, a move of ETH shows in its pools’ averages, and the run warns of that.
      const eth = [wrong, ...right].some(isMarket) ? moved : 4
      const sources = [wrong, ...right].map((each, at) => sourceOf(each, at, eth))
      const { value, code } = await readWith(brick, 0, sources, { minSources }, ethAt(eth))
      if (code) return void expect(['too_few_sources', 'sources_disagree']).toContain(code)
      written++
      // A path moves one way, so the ends of a pool’s window bound what it has shown. An exchange shows only its present price.
      const shown = right.filter(isAnswering).flatMap((each) => (isMarket(each) ? [0] : [-31, 0]).map(priceAt(each.path)))
      expect(value).toBeGreaterThanOrEqual(Math.min(...shown) / 1.05 / ROUNDING)
      expect(value).toBeLessThanOrEqual(Math.max(...shown) * 1.05 * ROUNDING)
    },
  )
  await fc.assert(property, { numRuns: RUNS, seed: SEED })
  expect(written).toBeGreaterThan(RUNS / 3)
})

it('writes a price while three exchanges or APIs answer, whatever the pools do', async () => {
  const pricesOf = (all) => all.filter(isMarket).map(({ path }) => priceAt(path)(0))
  const withThree = lists.map(({ right, wrong }) => [wrong, ...right]).filter((all) => pricesOf(all).length >= 3)
  const property = fc.asyncProperty(withThree, async (all) => {
    const prices = pricesOf(all).sort((a, b) => a - b)
    const half = Math.floor(prices.length / 2)
    const hasMajority = prices.some((low, at) => prices[at + half] <= (3 * low) / ROUNDING)
    const agrees = (some: number[]) => some.at(-1) <= some[0] * 1.05 * ROUNDING
    const mayBeSplit = prices.length % 2 === 0 && agrees(prices.slice(0, half)) && agrees(prices.slice(half)) && !agrees(prices)
    fc.pre(hasMajority && !mayBeSplit)
    const { value, code } = await readWith(
      brick,
      0,
      all.map((each, at) => sourceOf(each, at)),
      {},
      ethAt(4),
    )
    expect(code).toBeUndefined()
    // Only a majority of all sources can overrule the exchanges, and that takes a pool.
    if (all.every(({ kind }) => kind !== 'pool' && kind !== 'eth pool'))
      expect(value).toBeCloseTo((prices[half] + prices[(prices.length - 1) >> 1]) / 2, 7)
  })
  await fc.assert(property, { numRuns: RUNS, seed: SEED })
})
