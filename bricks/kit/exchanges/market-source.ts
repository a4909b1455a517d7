import type { Json } from '../json/json'
import { providerOf } from '../sources/provider'
import { type Market, type Measure, type Quote, readQuoteByMeasure } from './exchange'
import { type ExchangeId, exchanges } from './exchanges'
import { assertTrading } from './frozen-ticker'

/** One price source: its request, and how to parse the reply. */
export interface Source {
  id: string
  title: string
  symbol: string
  url: string
  /** Sources with the same provider share one vote. */
  provider: string
  /** Set if its group needs another number of sources than “Min sources”. */
  minSources?: number
  /** The pair of a source that does not quote the first pair. */
  group?: string | undefined
  /** Its actual quote currency. */
  quote: string
  /** Its name in a price’s `sources`, followed by the stablecoin if one was treated as dollars. */
  reportedName: string
  /** The exchange’s id. Absent for a custom source. */
  exchange?: ExchangeId
  /** How long the source caches a price, in ms. */
  cacheTtlMs: number
  /** Whether it is a custom source whose settings require no timestamp. */
  isUndated?: boolean
  read(body: Json): Quote
  /**
   * Checks the age of a custom source’s reply, and returns its time in Unix ms if it has one. Absent for exchanges.
   * @throws {Fault} `stale_price`, `source_error`.
   */
  readTime?(body: Json, nowMs: number, warn: (doubt: string) => void): number | undefined
}

/** The size limit of one source’s reply, in bytes. */
export const maxSourceBytes = 65_536

/** The reserved host that the engine answers itself, in local mode only. */
const DEMO_ORIGIN = 'https://market.demo.invalid'

const providers: Partial<Record<ExchangeId, string>> = {}

/** Returns who runs an exchange. Binance.US has the same traders and software as Binance. */
export function exchangeProvider(id: ExchangeId): string {
  providers[id] ??= providerOf(exchanges[id === 'binanceus' ? 'binance' : id].origin)
  return providers[id]
}

interface MarketOptions {
  measure: Measure
  demo: boolean
}

/** Returns the source for one market of an exchange. */
export function marketSource(id: ExchangeId, market: Market, { measure, demo }: MarketOptions): Source {
  const exchange = exchanges[id]
  const ignoresTradeTime = measure !== 'last' && exchange.hasTradeTimestamp
  return {
    id,
    title: exchange.title,
    symbol: market.symbol,
    url: `${demo ? `${DEMO_ORIGIN}/${id}` : exchange.origin}${market.path}`,
    provider: exchangeProvider(id),
    quote: market.quote,
    reportedName: id,
    exchange: id,
    cacheTtlMs: exchange.cacheTtlMs ?? 0,
    read(body) {
      const { amount, ...timestampFields } = readQuoteByMeasure(exchange, measure, body, market)
      assertTrading(exchange, measure, body, market)
      return ignoresTradeTime ? { amount } : { amount, ...timestampFields }
    },
  }
}
