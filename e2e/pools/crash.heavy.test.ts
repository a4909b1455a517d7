// A fall of 85 % on the published pools of Uniswap and PancakeSwap. Arbitrage trades in every block, and the brick runs every minute.
import { afterAll, beforeAll, expect, test } from 'vitest'
import { BLOCK_S } from './chain.fixture'
import { type Market, openMarket, WINDOW_S } from './market.fixture'

const [START, END, DEPTH] = [100, 15, 200_000]
const WINDOW_MINUTES = WINDOW_S / 60

/** `narrow` is the share of the depth that lies within 10 % of the price. `leaving` is the percentage that its providers withdraw. */
const LIQUIDITY = [
  { name: 'full-range positions', narrow: 0, minDepth: String(DEPTH / 2) },
  { name: 'concentrated positions', narrow: 0.95 },
  { name: 'providers who withdraw', narrow: 0, leaving: 95 },
  { name: 'a history of 60 blocks', narrow: 0.95, history: 60 },
  { name: 'a history of 20 blocks', narrow: 0.95, history: 20 },
]
const FALLS = [0, 20].flatMap((minutes) => LIQUIDITY.map((liquidity) => ({ ...liquidity, minutes })))

const apiEntry = (number: number) => ({
  name: `API ${number}`,
  request: { url: `https://api${number}.example/TKN` },
  confirmed: { value: { path: '$.price', as: 'decimal' } },
})

let market: Market
beforeAll(async () => {
  market = await openMarket()
}, 300_000)
afterAll(() => market?.chain.stop())

async function openPools({ narrow, history, minDepth }: { narrow: number; history?: number; minDepth?: string }) {
  const { chain, uniswap, pancake, usdc, weth, prices } = market
  const base = await chain.createToken('TKN', 18)
  const pools = []
  for (const [factory, quote, dollars] of [[uniswap, usdc, 1] as const, [pancake, weth, 2000] as const]) {
    const pool = await factory.createPool({ base, quote, price: START / dollars, history })
    const wide = await pool.provide((DEPTH * (1 - narrow)) / dollars)
    if (narrow) await pool.provide((DEPTH * narrow) / dollars, [(0.9 * START) / dollars, (1.1 * START) / dollars])
    pools.push({ wide, moveTo: (price: number) => pool.moveTo(price / dollars) })
  }
  prices.TKN = START
  await chain.wait(2 * WINDOW_S)
  const entries = await market.confirm(base.address)
  expect(entries.map(({ kind }) => kind)).toEqual(['pool', 'pool', 'market'])
  const [first, second, exchange] = entries.map((entry) =>
    minDepth && entry.kind === 'pool' ? { ...entry, minDepth: String(Number(minDepth) / prices[entry.quote]) } : entry,
  )
  const lists = {
    'one pool': [first],
    'two pools': [first, second],
    'a pool and an exchange': [second, exchange],
    'two pools and an exchange': [first, second, exchange],
    'two pools and three exchanges': [first, second, exchange, apiEntry(1), apiEntry(2)],
  }
  return { pools, lists }
}

test.each(FALLS)('a fall over $minutes minutes, with $name', async ({ minutes, ...liquidity }) => {
  const { pools, lists } = await openPools(liquidity)
  const priceAt = (minute: number) => (minute <= 0 ? START : START * (END / START) ** Math.min(1, minute / minutes))
  const runs = []
  for (let block = 1; block * BLOCK_S <= (minutes + WINDOW_MINUTES + 2) * 60; block++) {
    const minute = (block * BLOCK_S) / 60
    // The small alternation changes the tick, so that every block writes an observation.
    market.prices.TKN = priceAt(minute) * (1 + (block % 2) / 2000)
    const withdrawals = liquidity.leaving && minute === 3 ? pools.flatMap(({ wide }) => wide.withdraw(liquidity.leaving)) : []
    await market.chain.block(...pools.flatMap((pool) => pool.moveTo(market.prices.TKN)), ...withdrawals)
    if (Number.isInteger(minute))
      for (const [list, entries] of Object.entries(lists)) runs.push({ list, minute, ...(await market.run(entries)) })
  }

  for (const list of Object.keys(lists)) {
    const own = runs.filter((run) => run.list === list)
    const minutesOf = (matches: (run: (typeof runs)[number]) => boolean) => own.filter(matches).map(({ minute }) => minute)
    // A pool takes two minutes to show that a move has begun, and an alert takes three.
    const repeated = (some: number[]) => some.filter((minute) => minute > 3 && some.includes(minute - 1))
    const isWrong = ({ minute, price }) => price < 0.99 * priceAt(minute) || price > 1.01 * priceAt(minute - WINDOW_MINUTES - 1)
    expect.soft(minutesOf(isWrong), `${list}: prices that the market did not have during the window`).toEqual([])
    // Thin pools have no vote beside other sources, and a pool lags too far behind a gradual fall to confirm one exchange.
    const mustFollow = list === 'one pool' || list === 'two pools and three exchanges' || (minutes === 0 && list !== 'two pools')
    if (mustFollow) expect.soft(repeated(minutesOf(({ price }) => !price)), `${list}: two runs in a row without a price`).toEqual([])
    const isMarked = ({ notes }) => Object.values(notes).includes('source_deviates')
    expect.soft(repeated(minutesOf(isMarked)), `${list}: a source that stays marked`).toEqual([])
    expect.soft(own.at(-1).price, list).toEqual(list === 'two pools' ? undefined : expect.closeTo(END, 1))
    expect.soft(Object.values(own.at(-1).notes), list).toContain('pool_too_thin')
  }
})
