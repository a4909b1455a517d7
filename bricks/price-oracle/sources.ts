import { hostOf, type Json, splitPair } from '../kit'
import { type Exchange, type ExchangeId, exchanges, type Measure, marketOf } from '../kit/exchanges'
import { marketSource, type Source } from '../kit/exchanges/market-source'
import { providerOf } from '../kit/sources/provider'
import type { readTimestamp } from '../kit/time/timestamp'
import type { PriceOracleConfig } from './config'
import { readCustomPrice, readCustomTime } from './custom-source'
import { marketOf as marketOfVersion1 } from './v1/market-of'

/** A pair that is requested from markets: the oracle’s own, its inverse, or one of the two legs of a cross rate. */
export interface Leg {
  base: string
  quote: string
  sources: Source[]
}

/** The brick version and the time, in Unix ms, for which markets are chosen. */
export interface MarketContext {
  version: 1 | 2 | 3 | 5 | 6
  atMs: number
  /** Set to replay the first release, which lacked two symbols, and blamed a missing USDT rate on the market that needed it. */
  isFirstRelease?: boolean
  /** Set to read the timestamps of custom sources as a past release did. */
  readTimestamp?: typeof readTimestamp | undefined
}

function exchangeSource(
  config: PriceOracleConfig,
  id: ExchangeId,
  pair: readonly [string, string],
  marketContext: MarketContext,
): Source | undefined {
  const exchange = exchanges[id]
  const measure = measureOf(config)
  const isVersion1 = marketContext.version === 1
  // The demo market does not follow real exchanges’ changes, so it always uses the original markets.
  const market = isVersion1
    ? marketOfVersion1(id, exchange, pair, measure, config.demo ? { ...marketContext, atMs: 0 } : marketContext)
    : marketOf(exchange, ...pair, measure)
  if (!market || !supportsMeasure(exchange, measure)) return undefined
  const isSubstitute = !isVersion1 && market.quote !== pair[1]
  const source = marketSource(id, market, {
    measure,
    demo: config.demo,
    readsAnyTime: isVersion1,
    acceptsFrozen: marketContext.version < 3,
  })
  return { ...source, ...(isSubstitute && { reportedName: `${id} (${market.quote})` }), ...(isVersion1 && { cacheTtlMs: 0 }) }
}

/** Whether an exchange’s ticker reports this price type: last trade, mid price or VWAP. */
export const supportsMeasure = ({ bidAsk, vwap }: Exchange, measure: Measure): boolean =>
  measure === 'last' || (measure === 'mid' ? bidAsk : vwap) !== undefined

/** Returns the configured kind of price, which defaults to the last trade. */
export const measureOf = ({ measure = 'last' }: PriceOracleConfig): Measure => measure

/** Returns the pairs to request, each with its sources in the configured order. Exchanges that lack a pair are left out. */
export function legsOf(config: PriceOracleConfig, marketContext: MarketContext): Leg[] {
  const { base, quote } = splitPair(config.pair)
  const pairs: readonly (readonly [string, string])[] =
    config.via !== undefined
      ? [
          [base, config.via],
          [quote, config.via],
        ]
      : [config.inverse === true ? [quote, base] : [base, quote]]
  return pairs.map((pair, index) => ({
    base: pair[0],
    quote: pair[1],
    sources: [
      ...[...new Set(config.sources)].flatMap((id) => exchangeSource(config, id, pair, marketContext) ?? []),
      ...(index === 0 ? customSources(config, pair[1], marketContext) : []),
    ].map((source) => (index === 0 ? source : { ...source, group: pair.join('/') })),
  }))
}

const customSources = (config: PriceOracleConfig, quote: string, { version, readTimestamp: readAny }: MarketContext): Source[] =>
  config.custom.map((custom): Source => {
    const { name, url, path } = custom
    const read = (body: Json) => ({ amount: readCustomPrice(body, path) })
    const source = {
      id: name,
      title: name,
      symbol: hostOf(url),
      url,
      provider: providerOf(url),
      quote,
      reportedName: name,
      cacheTtlMs: 0,
      isUndated: custom.ignoreTime || (!custom.timePath && custom.maxAgeMs === undefined),
      read,
    }
    return version < 3 ? source : { ...source, readTime: (body, nowMs, warn) => readCustomTime(body, custom, nowMs, warn, readAny) }
  })

/** Whether a source quotes a USD pair in a stablecoin. */
export const quotesInStablecoin = ({ quote }: Pick<Leg, 'quote'>, source: Source): boolean => quote === 'USD' && source.quote !== 'USD'

/** The sources of a stablecoin’s USD rate. Before version 5, there is only Kraken. */
export interface Rate {
  coin: string
  sources: Source[]
}

/** How many markets must confirm a rate. */
export const MIN_RATE_SOURCES = 2

/** Coinbase treats USDC as dollars, so it has no market between them. */
const rateMarketsOf = (coin: string): ExchangeId[] =>
  coin === 'USDC' ? ['kraken', 'bitstamp', 'bitfinex'] : ['kraken', 'bitstamp', 'bitfinex', 'coinbase', 'cryptocom']

/** Returns the rates of all stablecoins that are converted. Version 1 converts only USDT. */
export function ratesOf(config: PriceOracleConfig, marketContext: MarketContext): Rate[] {
  if (!config.convertTether) return []
  const stablecoinSources = legsOf(config, marketContext).flatMap((leg) => leg.sources.filter((source) => quotesInStablecoin(leg, source)))
  return [...new Set(stablecoinSources.map(({ quote }) => quote))]
    .filter((coin) => marketContext.version > 1 || coin === 'USDT')
    .map((coin) => {
      const markets: ExchangeId[] = marketContext.version < 5 ? ['kraken'] : rateMarketsOf(coin)
      const sources = markets.flatMap((id) => exchangeSource({ ...config, measure: 'last' }, id, [coin, 'USD'], marketContext) ?? [])
      return { coin, sources: sources.map((source) => ({ ...source, group: `${coin}/USD`, minSources: MIN_RATE_SOURCES })) }
    })
}

/** Returns all sources that a run requests. */
export const everySource = (config: PriceOracleConfig, marketContext: MarketContext): Source[] => [
  ...legsOf(config, marketContext).flatMap(({ sources }) => sources),
  ...ratesOf(config, marketContext).flatMap(({ sources }) => sources),
]
