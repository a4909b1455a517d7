// Aave v3’s published pool lends against a feed from the guide. No setting of the workflow is changed, so a run starts once a minute.
import { parseEther, parseUnits } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { buildGuidedFeed, startTicker } from '../../app/_editor/empty/guided-feed.fixture'
import type { Loopback } from '../../engine/adapters/http/loopback.fixture'
import { connectChain, eventually, type TestChain } from '../conformance/chain.fixture'
import { startGeth } from '../conformance/geth.fixture'
import { type Product, startProduct } from '../conformance/product.fixture'
import { createMarket, type Market } from './market.fixture'

const BLOCK_S = 2
/** The defaults of Interval and of `phat deploy`. */
const [INTERVAL_MS, WORKERS] = [60_000, 7]
const WITHIN_TWO_RUNS = { timeout: 2 * INTERVAL_MS, interval: 100 }
/** This loan can be liquidated at any price below 62.50. */
const [DEBT, COLLATERAL] = [parseEther('5000'), parseEther('100')]
/** Aave’s error code for HEALTH_FACTOR_NOT_BELOW_THRESHOLD. */
const LOAN_IS_HEALTHY = { cause: { reason: '45' } }

let prices: (number | undefined)[] = [79.98, 80, 80.03]
let tickers: Loopback[] = []
let geth: Awaited<ReturnType<typeof startGeth>>
let chain: TestChain
let product: Product
let market: Market
let feed: Awaited<ReturnType<Product['deploy']>>

beforeAll(async () => {
  tickers = await Promise.all(prices.map((_, at) => startTicker(() => prices[at])))
  geth = await startGeth({ chainId: 7_331, hasGlamsterdam: false, blockS: BLOCK_S })
  chain = await connectChain(geth.url)
  ;[market, feed] = await Promise.all([createMarket(await connectChain(geth.url), chain), deployFeed()])
  await chain.untilRounds(feed.addresses[0], 1)
  await market.setFeed(feed.addresses[0])
  await market.borrow(DEBT, COLLATERAL)
}, 900_000)

afterAll(async () => {
  await product?.stop()
  await Promise.all([geth?.stop(), ...tickers.map((ticker) => ticker.close())])
})

async function deployFeed() {
  product = await startProduct(chain, { allow: tickers.map(({ host }) => host) })
  await product.setUpChain()
  const urls = tickers.map(({ origin }) => origin)
  const graph = await buildGuidedFeed('TKN / USD', urls)
  const targets = { [graph.nodes.at(-1).id]: [{ chain: chain.id, contract: 'feed' }] }
  return product.deploy({ ...graph, meta: { ...graph.meta, targets } })
}

const untilPrice = (price: string) => expect.poll(market.price, WITHIN_TWO_RUNS).toBe(parseUnits(price, 8))

/** Sets the sources’ prices, and waits until each source has answered as many requests as there are workers. */
async function serveOneRun(next: typeof prices) {
  prices = next
  for (const { asked } of tickers) asked.length = 0
  await vi.waitUntil(() => tickers.every(({ asked }) => asked.length >= WORKERS), WITHIN_TWO_RUNS)
}

test('one wrong source liquidates nobody, and the feed follows the others', async () => {
  prices = [12, 81, 81]
  await untilPrice('81')
  // The proposed range allows 40, so only the comparison stops it. In the first of these runs, another source is down.
  await serveOneRun([81, 40, undefined])
  await eventually(async () => expect((await feed.runs())[0].status).toMatch(/refused|failed/))
  prices = [82, 40, 82]
  await untilPrice('82')

  const rounds = await chain.untilRounds(feed.addresses[0], 3)
  expect(rounds.map(({ args }) => args.answer)).toEqual(['80', '81', '82'].map((price) => parseUnits(price, 8)))
  await expect(market.simulateLiquidation()).rejects.toMatchObject(LOAN_IS_HEALTHY)
})

test('after a fall of 85 %, the loan is liquidated within one interval and three blocks', async () => {
  // The price falls at the worst time: a run has just read the sources, and is about to write the old price.
  await serveOneRun([79.98, 80, 80.03])
  prices = [11.98, 12, 12.03]
  const fellMs = Date.now()
  await expect(market.simulateLiquidation()).rejects.toMatchObject(LOAN_IS_HEALTHY)

  await untilPrice('12')
  const { blockNumber } = await market.liquidate()
  const delayMs = Number((await chain.client.getBlock({ blockNumber })).timestamp) * 1_000 - fellMs
  const final = await chain.client.getBlock({ blockTag: 'finalized' })
  console.log(`The loan was liquidated ${delayMs} ms after the fall, in block ${blockNumber}. Block ${final.number} was final.`)
  expect(delayMs).toBeLessThanOrEqual(INTERVAL_MS + 3 * BLOCK_S * 1_000)
  expect(await market.seizedCoins()).toBe(COLLATERAL)
})
