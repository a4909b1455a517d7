import { exchanges, marketOf } from '../exchanges'
import { exchangeProvider, marketSource, type Source } from '../exchanges/market-source'
import { readDecimal } from '../numbers/decimal'
import { splitPair } from '../settings'
import { type Minimum, minimumOf, type Vote } from './compare'
import { defaultMinSources, MAX_DEFAULT_MIN_PRICES } from './limits'
import { noteKeyOf } from './note-key'
import type { ChainEntry, CurveEntry, MarketEntry, PoolEntry } from './price-entries'
import { providerOf } from './provider'
import type { ListedSource, SourceEntry, SourcesConfig } from './schema'

export const isUrlEntry = (entry: SourceEntry): entry is ListedSource => 'request' in entry

export const isChainEntry = (entry: SourceEntry): entry is ChainEntry => 'contract' in entry

/** Whether an entry gives an average, which lags behind the market. */
export const isPoolEntry = (entry: SourceEntry): entry is PoolEntry | CurveEntry => entry.kind === 'pool' || entry.kind === 'curve'

/** Whether an entry gives what a contract owes for a token. Unlike a market price, that stays up when the token loses its peg. */
export const isRateEntry = (entry: SourceEntry): boolean => entry.kind === 'rate' || (entry.kind === 'feed' && entry.isRate === true)

/** Whether a list has both rates and market prices, which are then compared apart. */
export const isMixed = (entries: readonly SourceEntry[]): boolean => entries.some(isRateEntry) && !entries.every(isRateEntry)

/** Returns a contract’s CAIP-10 id. */
export const accountOf = ({ chain, contract }: ChainEntry): string => `${chain}:${contract.toLowerCase()}`

/** Returns who gives an entry’s value. Each contract is a provider of its own. */
export function providerOfEntry(entry: SourceEntry): string {
  if (isUrlEntry(entry)) return providerOf(entry.request.url)
  return isChainEntry(entry) ? accountOf(entry) : exchangeProvider(entry.exchange)
}

/** Returns the currency of an entry’s value after any inversion. A URL need not state one. */
export function quoteOfEntry(entry: SourceEntry): string | undefined {
  return 'pair' in entry ? splitPair(entry.pair)[entry.invert ? 'base' : 'quote'] : entry.quote
}

/** Returns the currencies that must be converted to the quote of the brick’s pair. Each has an input. */
export function otherQuotesOf({ pair, sources }: Pick<SourcesConfig, 'pair' | 'sources'>): string[] {
  if (pair === undefined) return []
  return [...new Set(sources.flatMap((entry) => quoteOfEntry(entry) ?? []))].filter((quote) => quote !== splitPair(pair).quote)
}

/** Returns the name of the input that takes a currency’s price. */
export const quotePortOf = (currency: string): string => `quote${currency}`

/** Returns the source of a market entry, or undefined if the exchange lacks the pair. A stablecoin never stands in for the dollar. */
export function marketSourceOf({ exchange, pair, demo = false }: Pick<MarketEntry, 'exchange' | 'pair' | 'demo'>): Source | undefined {
  const { base, quote } = splitPair(pair)
  const market = marketOf(exchanges[exchange], base, quote, 'last')
  return market?.quote === quote ? marketSource(exchange, market, { measure: 'last', demo }) : undefined
}

/** The group in which the rates of a mixed list are compared. */
export const RATE_GROUP = 'rate'

/** Returns the key under which a run notes an entry’s result. */
export const noteKeyOfEntry = (entry: SourceEntry, entries: readonly SourceEntry[]): string =>
  noteKeyOf({ id: entry.name, group: isMixed(entries) && isRateEntry(entry) ? RATE_GROUP : undefined })

/** Returns the entries to which “Min sources” applies: all, or the market prices of a mixed list. */
export const mainEntriesOf = (entries: readonly SourceEntry[]): readonly SourceEntry[] =>
  isMixed(entries) ? entries.filter((entry) => !isRateEntry(entry)) : entries

/** The settings that decide how a list is compared. */
export type RuleSettings = Pick<SourcesConfig, 'sources' | 'pair' | 'isPrice' | 'minSources' | 'spreadLimit' | 'maxSpread' | 'maxSpreadAbs'>

/** Whether a list is compared by the price rule. Rates, and values that must be equal or may reach zero, are compared like other numbers. */
export function followsPriceRule(config: RuleSettings): boolean {
  const isPrice = config.isPrice || config.pair !== undefined
  const isRelative = readDecimal(config.maxSpread).coefficient > 0n && readDecimal(config.maxSpreadAbs).coefficient === 0n
  return isPrice && isRelative && !config.sources.some(isRateEntry)
}

/** Returns how many sources a run needs. */
export function minSourcesOf(config: RuleSettings): number {
  const majority = defaultMinSources(mainEntriesOf(config.sources).length)
  return config.minSources ?? (followsPriceRule(config) ? Math.min(majority, MAX_DEFAULT_MIN_PRICES) : majority)
}

/** Returns how a comparison identifies a source. */
export const voterOf = (entry: SourceEntry): Pick<Vote, 'source'> => ({ source: { title: entry.name, provider: providerOfEntry(entry) } })

/** Applies “Min sources” to the entries that it counts. */
export const minimumOfList = (config: RuleSettings): Minimum => minimumOf(mainEntriesOf(config.sources).map(voterOf), minSourcesOf(config))

/** Returns the token in which a pool quotes, if that is used as dollars without a conversion. */
export const stablecoinOf = (entry: SourceEntry): string | undefined =>
  isPoolEntry(entry) && entry.quote === 'USD' && entry.quoteToken.symbol !== 'USD' ? entry.quoteToken.symbol : undefined
