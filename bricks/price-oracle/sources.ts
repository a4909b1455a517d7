import { hostOf, splitPair } from '../kit'
import { type Exchange, type ExchangeId, exchanges, type Measure, marketOf } from '../kit/exchanges'
import { marketSource, type Source } from '../kit/exchanges/market-source'
import { providerOf } from '../kit/sources/provider'
import { type PriceOracleConfig, RATE_MARKETS } from './config'
import { readCustomPrice, readCustomTime } from './custom-source'

/** A pair that is requested from markets: the oracle’s own, its inverse, or one of the two legs of a cross rate. */
export interface Leg {
  base: string
  quote: string
  sources: Source[]
}

function exchangeSource(config: PriceOracleConfig, id: ExchangeId, pair: readonly [string, string]): Source | undefined {
  const exchange = exchanges[id]
  const measure = measureOf(config)
  const market = marketOf(exchange, ...pair, measure)
  if (!market || !supportsMeasure(exchange, measure)) return undefined
  const source = marketSource(id, market, { measure, demo: config.demo })
  return market.quote === pair[1] ? source : { ...source, reportedName: `${id} (${market.quote})` }
}

/** Whether an exchange’s ticker reports this price type: last trade, mid price or VWAP. */
export const supportsMeasure = ({ bidAsk, vwap }: Exchange, measure: Measure): boolean =>
  measure === 'last' || (measure === 'mid' ? bidAsk : vwap) !== undefined

/** Returns the configured kind of price, which defaults to the last trade. */
export const measureOf = ({ measure = 'last' }: PriceOracleConfig): Measure => measure

/** Returns the pairs to request, each with its sources in the configured order. Exchanges that lack a pair are left out. */
export function legsOf(config: PriceOracleConfig): Leg[] {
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
      ...[...new Set(config.sources)].flatMap((id) => exchangeSource(config, id, pair) ?? []),
      ...(index === 0 ? customSources(config, pair[1]) : []),
    ].map((source) => (index === 0 ? source : { ...source, group: pair.join('/') })),
  }))
}

const customSources = (config: PriceOracleConfig, quote: string): Source[] =>
  config.custom.map((custom): Source => {
    const { name, url, path } = custom
    return {
      id: name,
      title: name,
      symbol: hostOf(url),
      url,
      provider: providerOf(url),
      quote,
      reportedName: name,
      cacheTtlMs: 0,
      isUndated: custom.ignoreTime || (!custom.timePath && custom.maxAgeMs === undefined),
      read: (body) => ({ amount: readCustomPrice(body, path) }),
      readTime: (body, nowMs, warn) => readCustomTime(body, custom, nowMs, warn),
    }
  })

/** Whether a source quotes a USD pair in a stablecoin. */
export const quotesInStablecoin = ({ quote }: Pick<Leg, 'quote'>, source: Source): boolean => quote === 'USD' && source.quote !== 'USD'

/** The sources of a stablecoin’s USD rate. */
export interface Rate {
  coin: string
  sources: Source[]
}

/** How many markets must confirm a rate. */
export const MIN_RATE_SOURCES = 2

/** Coinbase treats USDC as dollars, so it has no market between them. */
function rateMarketsOf(coin: string, { rateSources }: PriceOracleConfig): ExchangeId[] {
  const listing: readonly (typeof RATE_MARKETS)[number][] = coin === 'USDC' ? ['kraken', 'bitstamp', 'bitfinex'] : RATE_MARKETS
  return listing.filter((id) => rateSources?.includes(id) ?? true)
}

/** Returns the rates of all stablecoins that are converted. */
export function ratesOf(config: PriceOracleConfig): Rate[] {
  if (!config.convertTether) return []
  const stablecoinSources = legsOf(config).flatMap((leg) => leg.sources.filter((source) => quotesInStablecoin(leg, source)))
  return [...new Set(stablecoinSources.map(({ quote }) => quote))].map((coin) => {
    const sources = rateMarketsOf(coin, config).flatMap((id) => exchangeSource({ ...config, measure: 'last' }, id, [coin, 'USD']) ?? [])
    return { coin, sources: sources.map((source) => ({ ...source, group: `${coin}/USD`, minSources: MIN_RATE_SOURCES })) }
  })
}

/** Returns all sources that a run requests. */
export const everySource = (config: PriceOracleConfig): Source[] => [
  ...legsOf(config).flatMap(({ sources }) => sources),
  ...ratesOf(config).flatMap(({ sources }) => sources),
]
