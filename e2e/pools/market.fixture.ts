import { getAddress } from 'viem'
import { assert } from 'vitest'
import { Fault, type Host, isPrice } from '../../bricks/kit'
import { fakeHttp, runBrick } from '../../bricks/kit/run-brick.fixture'
import { otherQuotesOf, quotePortOf } from '../../bricks/kit/sources/entry-traits'
import type { PriceEntry } from '../../bricks/kit/sources/price-entries'
import sourcesBrick from '../../bricks/sources'
import { type AddressQuery, probeAddress } from '../../engine/workflow/source/address'
import { knownChain } from '../../engine/workflow/source/address/known-chains'
import { startChain } from './chain.fixture'
import { createFactory } from './v3.fixture'

export const WINDOW_S = 1800

export type Market = Awaited<ReturnType<typeof openMarket>>

/** Starts a chain that has Ethereum’s factories, USDC and WETH at their real addresses, and exchanges with adjustable prices. */
export async function openMarket() {
  const chain = await startChain()
  const { factories, coins } = knownChain(chain.id)
  const addressOf = (symbol: string) => getAddress(coins.find((coin) => coin.symbol === symbol)?.address ?? '')
  const uniswap = await createFactory(chain, 'Uniswap', getAddress(factories[0]?.address ?? ''))
  const pancake = await createFactory(chain, 'Pancake', getAddress(factories[1]?.address ?? ''))
  const usdc = await chain.createToken('USDC', 6, addressOf('USDC'))
  const weth = await chain.createToken('WETH', 18, addressOf('WETH'))

  /** Dollar prices. Bitstamp and the APIs at `apiN.example` list each symbol that has one, and Kraken only the main coins. */
  const prices: Record<string, number | undefined> = { ETH: 2000, USDC: 1 }
  function exchangesAt(nowMs: number): Host['http'] {
    return fakeHttp(({ url }) => {
      const api = /api\d\.example\/(\w+)/.exec(url)
      if (api) return { body: JSON.stringify({ price: prices[api[1] ?? '']?.toFixed(8) }), receivedAtMs: nowMs }
      const [, onBitstamp = '', onKraken] = /bitstamp.*\/(\w+)usd\/$|kraken.*=(ETH|USDC)USD$/.exec(url) ?? []
      const last = prices[onKraken ?? onBitstamp.toUpperCase()]?.toFixed(8)
      if (!last) return { status: 404 }
      const ticker = onKraken ? { result: { pair: { c: [last] } } } : { last, timestamp: String(nowMs / 1000) }
      return { body: JSON.stringify(ticker), receivedAtMs: nowMs }
    }).http
  }

  async function probe(address: string, query: Partial<AddressQuery> = {}, settings = {}) {
    const nowMs = await chain.nowMs()
    return probeAddress(
      { chain: chain.id, address, ...query },
      { host: { chain: chain.reader, http: exchangesAt(nowMs) }, nowMs, settings },
    )
  }

  /** Runs the Sources brick. Returns its price or the code of its fault, and its note on each source. */
  async function run(sources: readonly PriceEntry[], settings = {}) {
    const nowMs = await chain.nowMs()
    const config = { pair: 'TKN/USD', sources: [...sources], ...settings }
    const priceOf = (base: string) => ({ amount: String(prices[base]), base, quote: 'USD', timeMs: nowMs, sources: [] })
    const inputs = Object.fromEntries(otherQuotesOf(config).map((currency) => [quotePortOf(currency), priceOf(currency)]))
    const notes: Record<string, string> = {}
    const note = (name: string, text: string) => Object.assign(notes, { [name]: text })
    try {
      const { outputs } = await runBrick(sourcesBrick, { config, inputs, nowMs, note, chain: chain.reader, http: exchangesAt(nowMs) })
      assert(isPrice(outputs.value))
      return { price: Number(outputs.value.amount), notes }
    } catch (error) {
      if (error instanceof Fault) return { code: error.code, notes }
      throw error
    }
  }

  return {
    chain,
    uniswap,
    pancake,
    usdc,
    weth,
    prices,
    probe,
    run,
    /** Returns the entries that a user gets by accepting what is proposed for an address. */
    confirm: async (...args: Parameters<typeof probe>) =>
      (await probe(...args)).candidates.filter(({ isSelected }) => isSelected).map(({ entry }) => entry),
  }
}
