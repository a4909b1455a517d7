import {
  compareDecimals,
  type Exact,
  formatDuration,
  multiply,
  readDecimal,
  subtract,
  truncate,
  writeDecimal,
} from '../../../../bricks/kit'
import { productOf, toSignificant } from '../../../../bricks/kit/numbers/significant'
import { readCurvePool, refuseShortAverage } from '../../../../bricks/kit/onchain/curve-pool'
import { type CurveCoins, type CurveQuotes, curvePriceOf, quoteCurvePool, readCurveState } from '../../../../bricks/kit/onchain/curve-state'
import { callWords } from '../../../../bricks/kit/onchain/reading'
import { MAX_NAME_LENGTH } from '../../../../bricks/kit/sources/limits'
import { curveEntry } from '../../../../bricks/kit/sources/price-entries'
import { baseCurrencyOf, chooseTokens, describeImitation, quoteCurrencyOf } from './currencies'
import {
  callAddress,
  callText,
  type Found,
  isSameAddress,
  type Probe,
  type ProbedAddress,
  readToken,
  toCurrency,
  unsupported,
} from './probe'
import { assertHasDepth, proposeMinDepth } from './probe-pool'

type Coin = CurveCoins['baseToken']

const MAX_COINS = 8
/** Curve’s address for a chain’s own coin. */
const NATIVE_COIN = '0xEeeeeEeeeEeEeeEeEeEeeEEEeeeeEeeeeeeeEEeE'
/** The only version before StableSwap-NG that caps the prices in its average. Without a cap, one block can move it without limit. */
const CAPPED_VERSION = 'v6.0.1'
const OTHER_SOURCES = 'Enter the token’s own address, to look for its pools of Uniswap v3’s kind and its exchanges.'

/** Recognises a Curve stable pool. @throws {Fault} if it is a pool of Curve that cannot be used. */
export async function probeCurve(probe: Probe): Promise<ProbedAddress | undefined> {
  const coins = await readCoins(probe)
  const [first, second] = coins
  if (!first || !second || !(await callWords(probe.at, probe.address, 'balances(uint256)', 0n))) return undefined
  const symbols = coins.map(({ symbol }) => symbol).join(', ')
  const isLegacy = await checkAverage(probe, symbols)
  const summary = `This is a Curve stable pool of ${symbols}.`
  const { pair, question } = chooseTokens(probe, coins)
  if (!pair) return { summary, base: baseCurrencyOf(probe, first), found: [], questions: [question], notes: [] }
  const [baseToken] = pair
  const quoteToken = coins.find((coin) => coin !== baseToken && toCurrency(coin.symbol) === probe.query.quote) ?? pair[1]
  const { currency, ownQuote, assumptions, question: ofQuote } = quoteCurrencyOf(probe, quoteToken)
  const pool = { contract: probe.address, baseToken, quoteToken, ...(isLegacy && { isLegacy }) }
  const found = currency ? [{ ...(await describePool(probe, pool, currency)), assumptions }] : []
  const questions = [question, ...(ofQuote ? [ofQuote] : [])]
  return { summary, base: baseCurrencyOf(probe, baseToken), quote: ownQuote, found, questions, notes: describeImitation(probe, baseToken) }
}

async function readCoins(probe: Probe): Promise<Coin[]> {
  const native = probe.known.coins.findLast(({ symbol, currency }) => symbol === `W${currency}` && currency !== 'BTC')?.currency ?? 'COIN'
  const coins: Coin[] = []
  for (let index = 0; index < MAX_COINS; index++) {
    const address = await callAddress(probe, probe.address, 'coins(uint256)', BigInt(index))
    const token =
      address && (isSameAddress(address, NATIVE_COIN) ? { address, decimals: 18, symbol: native } : await readToken(probe, address))
    if (!token) break
    coins.push({ ...token, index })
  }
  return coins
}

/** Returns whether the pool is from before StableSwap-NG. @throws {Fault} `address_unsupported` if it has no usable average. */
async function checkAverage(probe: Probe, symbols: string): Promise<boolean> {
  const has = (signature: string, ...args: bigint[]) => callWords(probe.at, probe.address, signature, ...args)
  const [indexed, plain, averageTime, gamma] = await Promise.all([
    has('price_oracle(uint256)', 0n),
    has('price_oracle()'),
    has('ma_exp_time()'),
    has('gamma()'),
  ])
  const refusal = (problem: string) => unsupported(`This Curve pool of ${symbols} ${problem}`, OTHER_SOURCES)
  if (gamma) throw refusal('is a crypto pool, and only stable pools can be read.')
  if (!averageTime || !(indexed || plain)) throw refusal('has no average price. Its spot price can be moved within one transaction.')
  if (!indexed && (await callText(probe, probe.address, 'version()', 8)) !== CAPPED_VERSION)
    throw refusal('has an early kind of average, which one block can move without limit.')
  return !indexed
}

async function describePool({ at, query }: Probe, pool: CurveCoins, currency: string): Promise<Omit<Found, 'assumptions'>> {
  const { baseToken, quoteToken } = pool
  const state = await readCurveState(at, pool)
  const tooShort = refuseShortAverage(state.averageMs)
  if (tooShort) throw tooShort
  const { balance } = state.quote
  const price = curvePriceOf(state, 'average')
  const quotes = await quoteCurvePool(at, pool, multiply(balance, readDecimal('0.00001')), price)
  const depth = quotes ? await findDepth(quotes, balance) : readDecimal('0')
  assertHasDepth(depth)
  const entry = curveEntry.parse({
    kind: 'curve',
    name: truncate(`Curve ${baseToken.symbol}/${quoteToken.symbol}`, MAX_NAME_LENGTH),
    chain: query.chain,
    ...pool,
    quote: currency,
    minDepth: proposeMinDepth(depth),
    confirmedPrice: writeDecimal(toSignificant(price, 8)),
    averageMs: Math.min(state.averageMs, 604_800_000),
    confirmed: { rate: writeDecimal(state.base.rate), atMs: at.block.timeMs },
    margin: query.margin,
    yearlyGrowth: query.yearlyGrowth,
  })
  const { weakness } = await readCurvePool(at, entry)
  // An average that cannot be trusted now must not become the confirmed price.
  if (weakness) throw weakness.fault
  const isCapped = baseToken.index === 0
  return {
    entry,
    title: 'Curve stable pool',
    price,
    depth,
    symbols: [baseToken.symbol, quoteToken.symbol],
    currency,
    detail: `Its average takes ${formatDuration(Math.round((entry.averageMs * Math.LN2) / 60_000) * 60_000)} to show half of a move.`,
    warnings: isCapped ? [`Its average cannot show ${baseToken.symbol} losing more than half. Add another source that can.`] : [],
  }
}

/** Finds the trade that moves the price by 2 %, to within a tenth, by bisection among `most × 0.9 ^ steps`. */
async function findDepth(quotes: CurveQuotes, most: Exact): Promise<Exact> {
  const sizeAt = (steps: number) => productOf(most, { coefficient: 9n ** BigInt(steps), scale: steps })
  async function movesLittle(size: Exact): Promise<boolean> {
    const [whole, part] = await Promise.all([quotes.trade(size), quotes.trade(multiply(size, readDecimal('0.9')))])
    // The last tenth of a trade gets the price that the trade has moved the pool to.
    return (['sold', 'bought'] as const).every((side) => {
      const lastTenth = subtract(whole[side], multiply(part[side], readDecimal('0.9')))
      return compareDecimals(lastTenth, multiply(quotes.small[side], readDecimal('0.098'))) >= 0
    })
  }
  let [tooLarge, fits] = [0, 64]
  while (fits - tooLarge > 1) {
    const steps = (tooLarge + fits) / 2
    if (await movesLittle(sizeAt(steps))) fits = steps
    else tooLarge = steps
  }
  return fits < 64 ? sizeAt(fits) : readDecimal('0')
}
