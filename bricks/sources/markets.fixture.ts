import { type Brick, Fault, isPrice } from '../kit'
import { addressOf, type Contract, fakeChain, fakePool, fakeToken } from '../kit/onchain/fake-chain.fixture'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'

export const MINUTE = 60_000
export const START_MS = Date.UTC(2027, 0, 3)
const [TKN, DOLLAR, VAULT] = [addressOf(101), addressOf(102), addressOf(103)]
const chain = 'eip155:1'
const LIQUIDITY = 1e24

type ByMinute = (minute: number) => number

/** A source with its price and its share of the confirmed liquidity in each minute from the start. An exchange without a price is down. */
interface FakeSource {
  kind: 'pool' | 'url' | 'market' | 'rate'
  price: ByMinute
  share?: ByMinute
  /** The share of its tokens that a pool holds, if that differs from its liquidity. */
  holds?: ByMinute
  historyMs?: (timeMs: number) => number
  id?: string | undefined
  rate?: number
  shares?: bigint
  entry?: object
}

const ALWAYS_ONE: ByMinute = () => 1

export const pool = (price = ALWAYS_ONE, share = ALWAYS_ONE, more = {}): FakeSource => ({ kind: 'pool', price, share, ...more })
/** Without the id of a known exchange, it is read by its URL. */
export const exchange = (price = ALWAYS_ONE, id?: string): FakeSource => ({ kind: id ? 'market' : 'url', price, id })
export const down = exchange(() => Number.NaN)

/** Runs the brick on these sources at a minute. */
export async function readWith(brick: Brick, minute: number, sources: FakeSource[], settings = {}, given = {}) {
  const nowMs = START_MS + minute * MINUTE
  const minuteOf = (timeMs: number) => (timeMs - START_MS) / MINUTE
  // A full-range position holds liquidity × √price of the quote token, and liquidity / √price of the other.
  const balance = (power: number) => (holder: bigint, timeMs: number) => {
    const { price, share = ALWAYS_ONE, holds = share } = sources[Number(holder) - 1] ?? down
    return (LIQUIDITY / 1e18) * holds(minuteOf(timeMs)) * price(minuteOf(timeMs)) ** power
  }
  const contracts: Record<string, Contract> = { [TKN]: fakeToken('TKN', 18, balance(-0.5)), [DOLLAR]: fakeToken('USD', 18, balance(0.5)) }
  const entries = sources.map(({ kind, id, price, share = ALWAYS_ONE, historyMs, rate = 0, shares = 1n, entry }, at) => {
    const named = { name: `s${at}`, ...entry }
    if (kind === 'market') return { kind, exchange: id, pair: 'TKN/USD', ...named }
    if (kind === 'url')
      return { request: { url: `https://s${at}.example/`, retries: 0 }, confirmed: { value: { path: '$.price', as: 'decimal' } }, ...named }
    if (kind === 'rate') {
      contracts[VAULT] = { 'convertToAssets(uint256)': () => BigInt(Math.round(rate * 1e6)), 'totalSupply()': () => shares }
      const reader = { call: 'convertToAssets(uint256)', argument: '1', decimals: 6, hasShares: true }
      return { kind, chain, contract: VAULT, ...reader, quote: 'USD', confirmed: { rate: '1.05', atMs: START_MS - MINUTE }, ...named }
    }
    const model = { price: (timeMs: number) => price(minuteOf(timeMs)), liquidity: (timeMs: number) => LIQUIDITY * share(minuteOf(timeMs)) }
    contracts[addressOf(at + 1)] = fakePool({ tokens: [TKN, DOLLAR], ...model, ...(historyMs && { historyMs }) })
    const [baseToken, quoteToken] = [TKN, DOLLAR].map((address, index) => ({
      address,
      index,
      decimals: 18,
      symbol: index === 0 ? 'TKN' : 'USD',
    }))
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
    const source = sources.find(({ id }) => id && url.includes(id)) ?? sources[Number(/\d/.exec(url))] ?? down
    const amount = source.price(minute)
    if (!Number.isFinite(amount)) return { status: 500 }
    const price = amount.toFixed(9)
    // The body has the fields of every exchange that the tests use.
    const times = { time: new Date(nowMs), timestamp: String(nowMs / 1000) }
    const body = { price, last: price, ...times, result: { pair: { c: [price, '1'] } } }
    return { body: JSON.stringify(source.id ? body : { price }), receivedAtMs: nowMs }
  })
  const notes = {}
  const config = { pair: 'TKN/USD', sources: entries, ...settings }
  const note = (name: string, text: string) => Object.assign(notes, { [name]: text })
  const result = await runBrick(brick, { config, http, chain: fakeChain(contracts, () => nowMs), nowMs, note, ...given }).catch(Fault.from)
  if (result instanceof Fault) return { value: Number.NaN, code: result.code, notes }
  const { value } = result.outputs
  return { value: isPrice(value) ? Number(value.amount) : Number.NaN, notes, reasons: result.reasons }
}

export const ethAt = (price: number) => ({
  inputs: { quoteETH: { amount: String(price), base: 'ETH', quote: 'USD', timeMs: START_MS, sources: [] } },
})

export const FALLS: Record<string, ByMinute> = {
  sudden: (minute) => (minute < 0 ? 1 : 0.15),
  gradual: (minute) => 0.15 ** (Math.min(Math.max(minute, 0), 30) / 30),
}
export const LIQUIDITIES: Record<string, Partial<FakeSource>> = {
  stays: {},
  leaves: { share: (minute) => (minute < 0 ? 1 : 0.02) },
  'overwrites the history': { historyMs: (timeMs) => (timeMs < START_MS ? 86_400_000 : 10 * MINUTE) },
}
