import { compareDecimals, type Exact, multiply, readDecimal, splitPair, writeDecimal } from '../../../../bricks/kit'
import { productOf, quotientOf, toSignificant } from '../../../../bricks/kit/numbers/significant'
import { isChainEntry, isPoolEntry, isRateEntry, providerOfEntry, quoteOfEntry } from '../../../../bricks/kit/sources/entry-traits'
import { DEFAULT_MAX_SPREAD, MAX_DEFAULT_MIN_PRICES } from '../../../../bricks/kit/sources/limits'
import { isWithinSpread } from '../../../../bricks/kit/sources/majority'
import type { Candidate } from './candidate'
import type { DollarPrice } from './markets'
import { type Found, isSameAddress, type Probe, showNumber } from './probe'

/** A pool that a smaller trade, in dollars, moves by 2 % is not proposed. */
const MIN_DOLLARS = readDecimal('1000')
/** Neither is one with less than this share of the deepest pool’s depth, because two such pools could outvote that one. */
const MIN_SHARE = readDecimal('0.05')
/** With more pools, they could outvote three exchanges. */
const MAX_POOLS = 3
/** A run needs three sources at most, so this many exchanges and APIs still write while the chain and one of them are down. */
const ENOUGH_EXCHANGES = MAX_DEFAULT_MIN_PRICES + 1

interface Priced extends Found {
  /** Its price in the pair’s quote, and its depth in dollars. */
  value: Exact | undefined
  dollars: Exact | undefined
}

/** Prices what was found in the pair’s quote, and selects the sources that agree. `room` is how many more the list can hold. */
export function propose(
  probe: Probe,
  found: readonly Found[],
  pair: string,
  prices: ReadonlyMap<string, DollarPrice>,
  room: number,
): Candidate[] {
  const { quote } = splitPair(pair)
  const priced = found.map((each) => withWarnings(probe, convert(each, quote, prices), quote))
  const pools = priced
    .filter(({ depth }) => depth)
    .sort((a, b) => compareDecimals(b.dollars ?? ZERO, a.dollars ?? ZERO) || compareDecimals(b.depth ?? ZERO, a.depth ?? ZERO))
  const others = priced.filter(({ depth }) => !depth)
  const selected = select(probe, pools, others, quote, room)
  const rank = (each: Priced) => (selected.includes(each) ? 0 : 1)
  return [...pools, ...others]
    .sort((a, b) => rank(a) - rank(b))
    .map((each) => {
      const { entry, title, value, assumptions, warnings } = each
      const price = value ? writeDecimal(toSignificant(value, 8)) : null
      return { entry, title, summary: summarize(each, quote), price, assumptions, warnings, isSelected: selected.includes(each) }
    })
}

const ZERO = readDecimal('0')

function convert(found: Found, quote: string, prices: ReadonlyMap<string, DollarPrice>): Priced {
  const [own, wanted] = [prices.get(found.currency)?.price, prices.get(quote)?.price]
  const value = found.currency === quote ? found.price : own && wanted && quotientOf(productOf(found.price, own), wanted)
  const confirmedQuote = own &&
    wanted && { pair: `${found.currency}/${quote}`, price: writeDecimal(toSignificant(quotientOf(own, wanted), 8)) }
  const entry = isPoolEntry(found.entry) && found.currency !== quote && confirmedQuote ? { ...found.entry, confirmedQuote } : found.entry
  return { ...found, entry, value, dollars: found.depth && own && productOf(found.depth, own) }
}

function withWarnings({ listed }: Probe, priced: Priced, quote: string): Priced {
  const { entry, value, dollars, currency } = priced
  const other =
    isPoolEntry(entry) &&
    listed
      .filter(isPoolEntry)
      .find(({ chain, baseToken }) => chain === entry.chain && !isSameAddress(baseToken.address, entry.baseToken.address))
  const twin = listed.find((each) => providerOfEntry(each) === providerOfEntry(entry))
  const doubts = [
    dollars && compareDecimals(dollars, MIN_DOLLARS) < 0 && 'It is so thin that anyone can move its price.',
    other && `It prices another token than ${other.name} does, whatever their symbols.`,
    twin && `The list already has this source, as ${twin.name}.`,
  ].filter((doubt) => typeof doubt === 'string')
  const unpriced = value ? [] : [`No two exchanges gave a price of ${currency}/${quote}, so check the brick that converts it.`]
  return { ...priced, warnings: [...doubts, ...unpriced, ...priced.warnings], isDoubtful: priced.isDoubtful || doubts.length > 0 }
}

/** Symbols are not unique, so an exchange is selected only if its price is that of the deepest pool. Adds a warning to those that differ. */
function select(probe: Probe, pools: readonly Priced[], others: readonly Priced[], quote: string, room: number): Priced[] {
  const { listed, address } = probe
  const usable = (some: readonly Priced[]) => some.filter(({ isDoubtful }) => !isDoubtful)
  const deepest = pools.find(({ dollars }) => dollars && compareDecimals(dollars, MIN_DOLLARS) >= 0) ?? usable(pools)[0]
  const agrees = (each: Priced) =>
    each === deepest || (each.value && deepest?.value && isWithinSpread(each.value, deepest.value, { maxSpread: DEFAULT_MAX_SPREAD }))
  const markets = others.filter(({ entry }) => entry.kind === 'market')
  for (const each of [...pools, ...markets].filter((one) => !agrees(one))) {
    const mayDiffer = each.depth ? '' : ' It may list another token with this symbol.'
    if (each.value && deepest?.value)
      each.warnings.unshift(`Its price is more than ${DEFAULT_MAX_SPREAD}\u00a0% from that of the deepest pool.${mayDiffer}`)
    else if (!each.depth) each.warnings.unshift(`No pool confirms its price.${mayDiffer}`)
  }
  const isDeep = ({ dollars }: Priced) =>
    !dollars || !deepest?.dollars || compareDecimals(dollars, multiply(deepest.dollars, MIN_SHARE)) >= 0
  for (const pool of usable(pools).filter((each) => !isDeep(each))) pool.warnings.push('It is far thinner than the deepest pool.')
  const sound = usable(pools).filter(agrees).filter(isDeep)
  const wired = new Set([...[...listed, ...probe.listedUrls].map(quoteOfEntry), sound[0]?.currency])
  const offChain = countOffChain(probe)
  const ranked = rankExchanges(usable(markets).filter(agrees), quote, wired)
  const exchanges = limitExchanges(ranked, new Set([quote, ...wired]), offChain).slice(0, room)
  const prices = [...limitPools(probe, sound, offChain + exchanges.length).slice(0, room - exchanges.length), ...exchanges]
  // A rate is proposed only where no market is, or to a list of rates.
  const own = usable(others).filter(({ entry }) => 'contract' in entry && isSameAddress(entry.contract, address))
  return prices.length === 0 || (own.length > 0 && listed.length > 0 && listed.every(isRateEntry)) ? own.slice(0, room) : prices
}

/** Counts the providers of the list that are exchanges or APIs. */
const countOffChain = ({ listed, listedUrls }: Probe): number =>
  new Set([...listed, ...listedUrls].filter((entry) => !isChainEntry(entry)).map(providerOfEntry)).size

/** Returns one exchange of each provider. Those come first that need no further brick to convert their currency, or can share one. */
function rankExchanges(markets: readonly Priced[], quote: string, wired: ReadonlySet<string | undefined>): Priced[] {
  function costOf({ currency }: Priced): number {
    if (currency === quote) return -1
    return wired.has(currency) ? 0 : 1 / markets.filter((each) => each.currency === currency).length
  }
  return markets
    .toSorted((a, b) => costOf(a) - costOf(b))
    .filter(({ entry }, at, all) => all.findIndex((other) => providerOfEntry(other.entry) === providerOfEntry(entry)) === at)
}

/**
 * Takes the ranked exchanges that a list with `listedCount` exchanges and APIs needs. A new conversion is one more brick that can fail, so it
 * is accepted only to reach three. Adds a warning to the exchanges that are left out for that reason.
 */
function limitExchanges(ranked: readonly Priced[], converted: ReadonlySet<string | undefined>, listedCount: number): Priced[] {
  const taken: Priced[] = []
  for (const exchange of ranked) {
    const { currency, warnings } = exchange
    const count = listedCount + taken.length
    if (count >= ENOUGH_EXCHANGES) break
    const needsConversion = !converted.has(currency) && !taken.some((each) => each.currency === currency)
    if (needsConversion && count >= MAX_DEFAULT_MIN_PRICES)
      warnings.push(`It is left out because it needs another brick to convert ${currency}.`)
    else taken.push(exchange)
  }
  return taken
}

/**
 * Keeps the list’s contracts fewer than its exchanges and APIs, which then reach the unset minimum alone, and cannot be outvoted. A single
 * exchange is not enough for that, and a pool whose own address was entered is always taken. Adds a warning to the pools that are left out.
 */
function limitPools({ listed, address }: Probe, pools: readonly Priced[], exchangeCount: number): Priced[] {
  const isPasted = pools.some(({ entry }) => isChainEntry(entry) && isSameAddress(entry.contract, address))
  if (isPasted || exchangeCount < 2) return pools.slice(0, MAX_POOLS)
  const contracts = listed.filter((entry) => isChainEntry(entry) && !isRateEntry(entry))
  const count = Math.max(0, Math.min(MAX_POOLS, exchangeCount - 1) - contracts.length)
  for (const { warnings } of pools.slice(count))
    warnings.push('It is left out so that exchanges stay the majority, and can write without the chain.')
  return pools.slice(0, count)
}

function summarize({ symbols: [base, symbol], price, value, currency, depth, dollars, detail }: Priced, quote: string): string {
  const converted = value && currency !== quote ? ` = ${showNumber(value)} ${quote}` : ''
  const cost = depth && `About ${dollars ? `${showNumber(dollars, 2)} USD` : `${showNumber(depth, 2)} ${symbol}`} moves it by 2\u00a0%.`
  return [`1 ${base} = ${showNumber(price)} ${symbol}${converted}.`, cost, detail].filter(Boolean).join(' ')
}
