import { hostOf, type Json, splitPair } from '../kit'
import { assertTrading, type Exchange, type ExchangeId, exchanges, type Measure, marketOf, type Quote, readBy } from '../kit/exchanges'
import type { PriceOracleConfig } from './config'
import { readCustomPrice, readCustomTime } from './custom-source'
import { marketOf as marketOfVersion1 } from './v1/market-of'

/** One place to ask: where, and how to read the answer. */
export interface Source {
  id: string
  title: string
  symbol: string
  url: string
  /** What it really quotes in. */
  quote: string
  /** What the price calls it: a coin that was taken for dollars stands behind its name. */
  said: string
  /** The exchange it is; absent for a source of one’s own. */
  exchange?: ExchangeId
  /** For how long it gives a price again before it looks anew, ms. */
  keepsMs: number
  read(body: Json): Quote
  /**
   * Checks the age of an own source’s reply, and returns its time in Unix ms if it has one. Absent for exchanges and before version 3.
   * @throws {Fault} `stale_price`, `source_error`.
   */
  readTime?(body: Json, nowMs: number): number | undefined
}

/** A pair that markets are asked for: the oracle’s own, the same turned round, or one of the two that make a cross rate. */
export interface Leg {
  base: string
  quote: string
  sources: Source[]
}

/** For which version of the brick markets are asked, and when, Unix ms. */
export interface Asking {
  version: 1 | 2 | 3
  atMs: number
}

/** The reserved host that the engine answers itself, in local mode only. */
const DEMO_ORIGIN = 'https://market.demo.invalid'
const MAX_BYTES = 65_536

function exchangeSource(config: PriceOracleConfig, id: ExchangeId, pair: readonly [string, string], asking: Asking): Source | undefined {
  const exchange = exchanges[id]
  const measure = measureOf(config)
  const isFirst = asking.version === 1
  // The demo’s markets stay what they were: nobody moves them.
  const market = isFirst
    ? marketOfVersion1(id, exchange, pair, measure, config.demo ? 0 : asking.atMs)
    : marketOf(exchange, ...pair, measure)
  if (!market || !offers(exchange, measure)) return undefined
  const isNew = !isFirst && measure !== 'last' && exchange.datesTrade
  return {
    id,
    title: exchange.title,
    symbol: market.symbol,
    url: `${config.demo ? `${DEMO_ORIGIN}/${id}` : exchange.origin}${market.path}`,
    quote: market.quote,
    said: isFirst || market.quote === pair[1] ? id : `${id} (${market.quote})`,
    exchange: id,
    keepsMs: isFirst ? 0 : (exchange.keepsMs ?? 0),
    read(body) {
      const { amount, ...dated } = readBy(exchange, measure, body, market)
      if (asking.version >= 3) assertTrading(exchange, measure, body, market)
      return isNew ? { amount } : { amount, ...dated }
    },
  }
}

/** Whether an exchange’s ticker has what a measure needs. */
export const offers = ({ bidAsk, vwap }: Exchange, measure: Measure): boolean =>
  measure === 'last' || (measure === 'mid' ? bidAsk : vwap) !== undefined

/** What a config measures. */
export const measureOf = ({ measure = 'last' }: PriceOracleConfig): Measure => measure

/** The pairs of a config with the sources that are asked for each, in its order; exchanges without the pair are missing. */
export function legsOf(config: PriceOracleConfig, asking: Asking): Leg[] {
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
      ...[...new Set(config.sources)].flatMap((id) => exchangeSource(config, id, pair, asking) ?? []),
      ...(index === 0 ? own(config, pair[1], asking) : []),
    ],
  }))
}

const own = (config: PriceOracleConfig, quote: string, { version }: Asking): Source[] =>
  config.custom.map((custom): Source => {
    const { name, url, path } = custom
    const read = (body: Json) => ({ amount: readCustomPrice(body, path) })
    const source = { id: name, title: name, symbol: hostOf(url), url, quote, said: name, keepsMs: 0, read }
    return version < 3 ? source : { ...source, readTime: (body, nowMs) => readCustomTime(body, custom, nowMs) }
  })

/** True where a coin stands for dollars in a pair. */
export const standsForDollars = ({ quote }: Pick<Leg, 'quote'>, source: Source): boolean => quote === 'USD' && source.quote !== 'USD'

/** Where the dollar price of a coin comes from that stands for dollars. */
export interface Rate {
  coin: string
  source: Source
}

/** The rates of all coins that are to be converted. Version 1 knows tether alone. */
export function ratesOf(config: PriceOracleConfig, asking: Asking): Rate[] {
  if (!config.convertTether) return []
  const standIns = legsOf(config, asking).flatMap((leg) => leg.sources.filter((source) => standsForDollars(leg, source)))
  return [...new Set(standIns.map(({ quote }) => quote))]
    .filter((coin) => asking.version > 1 || coin === 'USDT')
    .flatMap((coin) => {
      const source = exchangeSource({ ...config, measure: 'last' }, 'kraken', [coin, 'USD'], asking)
      return source ? [{ coin, source }] : []
    })
}

/** Every request of a run. */
export const everySource = (config: PriceOracleConfig, asking: Asking): Source[] => [
  ...legsOf(config, asking).flatMap(({ sources }) => sources),
  ...ratesOf(config, asking).map(({ source }) => source),
]

/** The most bytes one source’s reply may have. */
export const maxSourceBytes = MAX_BYTES
