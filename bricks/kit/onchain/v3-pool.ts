import { decodeAbiParameters, encodeAbiParameters, type Hex } from 'viem'
import { formatDuration } from '..'
import { Fault } from '../fault'
import { type BlockContext, callOptional } from '../feeds/optional-call'
import { add, compareDecimals, type Exact, multiply, readDecimal, writeDecimal } from '../numbers/decimal'
import { medianOf } from '../numbers/median'
import { productOf, quotientOf } from '../numbers/significant'
import type { PoolEntry } from '../sources/price-entries'
import { assertNotEmpty, refuseThin, showsFall } from './pool-depth'
import { type ContractReading, callNumber, unreadableFault } from './reading'
import { MAX_TICK, tickPrice } from './tick-price'

type Pool = Pick<PoolEntry, 'contract' | 'baseToken' | 'quoteToken' | 'windowMs'>

const OBSERVE = 'observe(uint32[])'
/** The latest price is one that has held for three such slices. One block can touch two slices, but never three. */
const SLICE_S = 30
const RECENT_S = 3 * SLICE_S
const PARTS = [0, 1, 2, 3, 4]

/** One attempt for each of three spans, and two balances. */
export const MAX_POOL_CALLS = 5

const lowest = (first: Exact, ...rest: Exact[]): Exact => rest.reduce((a, b) => (compareDecimals(a, b) <= 0 ? a : b), first)
const highest = (first: Exact, ...rest: Exact[]): Exact => rest.reduce((a, b) => (compareDecimals(a, b) >= 0 ? a : b), first)

/**
 * Returns the last price if a trend through all parts, newest first, has led to it. A recent block cannot touch the older parts, so their
 * move limits how far the trend is followed.
 */
function followTrend(prices: readonly Exact[], last: Exact): Exact | undefined {
  const steps = prices.slice(1).map((price, at) => compareDecimals(price, prices[at] ?? price))
  const [, , middle, , oldest] = prices
  if (!middle || !oldest || !(steps.every((step) => step > 0) || steps.every((step) => step < 0))) return undefined
  const moved = quotientOf(middle, oldest)
  return medianOf([last, middle, productOf(middle, productOf(moved, moved))], 'lower')
}

/**
 * Measures a pool of Uniswap v3’s kind. Every amount is in the quote token. Busy trading overwrites a pool’s history, as in a crash, so a
 * shorter span is measured if the window is no longer there. Returns undefined if the pool has no history at all.
 */
export async function measurePool(context: BlockContext, pool: Pool) {
  const balanceOf = async ({ address, decimals }: Pool['baseToken']): Promise<Exact> => ({
    coefficient: await callNumber(context, address, 'balanceOf(address)', pool.contract),
    scale: decimals,
  })
  const [history, base, quote] = await Promise.all([readHistory(context, pool), balanceOf(pool.baseToken), balanceOf(pool.quoteToken)])
  if (!history) return undefined
  const { spanS, between } = history
  const whole = between(spanS, 0)
  const last = between(SLICE_S, 0)
  const slices = [1, 2].map((at) => between((at + 1) * SLICE_S, at * SLICE_S))
  const prices = slices.map(({ price }) => price)
  const [low, high] = [lowest(last.price, ...prices), highest(last.price, ...prices)]
  const parts = PARTS.map((at) => between(partAt(spanS, at + 1), partAt(spanS, at)))
  // A short history is no older than those slices, so without its trend it would never show a move.
  const partPrices = parts.map(({ price }) => price)
  const trend = spanS * 1000 < pool.windowMs ? followTrend(partPrices, last.price) : undefined
  const latest = trend ?? lowest(highest(whole.price, low), high)
  const baseValue = multiply(base, latest)
  // Liquidity overstates what a narrow position holds, so the balances cap the depth.
  const cap = (depth: Exact) => lowest(depth, baseValue, quote)
  const depthNow = cap(highest(last.depth, ...slices.map(({ depth }) => depth)))
  return {
    spanMs: spanS * 1000,
    average: whole.price,
    latest,
    depth: lowest(whole.depth, depthNow),
    holdings: add(baseValue, quote),
    /** The price that the pool has stayed at or below for the last three slices, and the depth behind it. */
    recent: { price: high, depth: depthNow },
    parts,
  }
}

/** Reads a pool’s average price, and judges its depth and history. @throws {Fault} `pool_empty`, `pool_history_short`, `contract_unreadable`. */
export async function readPool(context: BlockContext, pool: PoolEntry): Promise<ContractReading> {
  const measured = await measurePool(context, pool)
  if (!measured) throw shortHistoryFault(pool.windowMs)
  const { spanMs, average, latest, depth, holdings, recent, parts } = measured
  assertNotEmpty(holdings, pool)
  const medianPriceOf = (some: typeof parts) =>
    medianOf(
      some.map(({ price }) => price),
      'lower',
    ) ?? average
  const tooShort = spanMs < pool.windowMs ? shortHistoryFault(pool.windowMs) : undefined
  const fault = refuseThin(depth, pool) ?? tooShort
  if (!fault) return { amount: average, latest }
  // One swap beyond all positions takes the depth of the whole window to zero, which would let anyone switch the pool off.
  const deepParts = parts.filter((part) => !refuseThin(part.depth, pool))
  if (!tooShort && !refuseThin(recent.depth, pool) && 2 * deepParts.length > parts.length)
    return { amount: medianPriceOf(deepParts), latest }
  // One block can move the average of a thin pool or a short history far. It cannot move the parts’ median, or lower the recent price.
  const bounded = lowest(medianPriceOf(parts), highest(average, recent.price))
  // The token may have risen since its confirmation, so a fall from a time in the window when the pool was deep counts too.
  const confirmedPrice = writeDecimal(highest(readDecimal(pool.confirmedPrice), ...deepParts.map(({ price }) => price)))
  const hasFallen = showsFall(recent.price, recent.depth, { ...pool, confirmedPrice })
  return { amount: average, latest, weakness: { fault, fall: hasFallen ? bounded : undefined } }
}

export const shortHistoryFault = (windowMs: number): Fault =>
  new Fault('pool_history_short', `The pool’s history is shorter than the window of ${formatDuration(windowMs)}.`, {
    remedy:
      'Call the pool’s increaseObservationCardinalityNext in steps of 500, up to more than the blocks of one window. Anyone may do that.',
    retry: true,
  })

const partAt = (spanS: number, part: number): number => Math.floor((spanS * part) / PARTS.length)

async function readHistory(context: BlockContext, pool: Pool) {
  const windowS = pool.windowMs / 1000
  for (const spanS of [windowS, Math.floor(windowS / 4), RECENT_S]) {
    const ages = [...new Set([spanS, ...PARTS.map((at) => partAt(spanS, at)), RECENT_S, 2 * SLICE_S, SLICE_S])]
    const result = await callOptional(context, pool.contract, OBSERVE, encodeAbiParameters([{ type: 'uint32[]' }], [ages]))
    if (result) return { spanS, between: averagesOf(result, ages, pool) }
  }
  return undefined
}

/** Returns a function that gives the geometric mean price and the harmonic mean depth between two of `ages`, in seconds. */
function averagesOf(result: Hex, ages: readonly number[], { contract, baseToken, quoteToken }: Pool) {
  const [ticks = [], inverseLiquidities = []] = decodeCounters(result)
  return (fromS: number, toS: number) => {
    const growthOf = (counters: readonly bigint[]) => {
      const [from, to] = [counters[ages.indexOf(fromS)], counters[ages.indexOf(toS)]]
      if (from === undefined || to === undefined) throw unreadableFault(OBSERVE, contract)
      return to - from
    }
    // Both counters are meant to overflow.
    const [tickSeconds, perLiquidity] = [BigInt.asIntN(56, growthOf(ticks)), BigInt.asUintN(160, growthOf(inverseLiquidities))]
    const seconds = BigInt(fromS - toS)
    const poolTick = tickSeconds / seconds - (tickSeconds % seconds < 0n ? 1n : 0n)
    if (poolTick > MAX_TICK || poolTick < -MAX_TICK) throw unreadableFault(OBSERVE, contract)
    const tick = baseToken.index === 0 ? poolTick : -poolTick
    const liquidity = perLiquidity === 0n ? 0n : (seconds << 128n) / perLiquidity
    // A move of 2 % changes the root of the price by 1 %, which takes liquidity × root × 0.01 of the quote token.
    const depth = multiply({ coefficient: liquidity, scale: quoteToken.decimals + 2 }, tickPrice(tick / 2n))
    return { price: tickPrice(tick, baseToken.decimals - quoteToken.decimals), depth }
  }
}

function decodeCounters(result: Hex): readonly (readonly bigint[])[] {
  try {
    return decodeAbiParameters([{ type: 'int256[]' }, { type: 'uint256[]' }], result)
  } catch {
    // The caller reports the missing counters.
    return []
  }
}
