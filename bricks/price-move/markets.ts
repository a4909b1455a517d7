import { compilePath, decimalLiteral, Fault, type Json, readDecimal, splitPair } from '../kit'
import { assertTrading, exchanges, marketOf, readQuoteByMeasure } from '../kit/exchanges'
import { parseUrl } from '../kit/standards/url/url'
import type { PriceMoveConfig } from './config'

/** The watched price source: its URL, its display name, and how to read the price from a reply. */
export interface WatchedSource {
  url: string
  title: string
  /** False if the exchange is known not to list the pair. Its symbol may denote another coin there. */
  isListed: boolean
  /** Returns the price in a reply, as a decimal string. @throws {Fault} `source_error`, `stale_price`. */
  priceIn(reply: Json): string
}

const DEMO_ORIGIN = 'https://market.demo.invalid'

/** Returns the price source that the settings select. */
export function watchedSourceOf({ source, url, path, pair, demo }: PriceMoveConfig): WatchedSource {
  if (source === 'url')
    return {
      url,
      isListed: true,
      title: url === '' ? 'a URL' : parseUrl(url).host,
      priceIn: (reply) => checkPrice({ source }, literalAt(reply, path)),
    }
  const { base, quote } = splitPair(pair)
  const exchange = exchanges[source]
  const listed = marketOf(exchange, base, quote, 'last')
  const market = listed ?? { symbol: pair, path: '/', quote }
  return {
    url: `${demo ? `${DEMO_ORIGIN}/${source}` : exchange.origin}${market.path}`,
    title: exchange.title,
    isListed: listed !== undefined,
    priceIn(reply) {
      const price = requirePositive(readQuoteByMeasure(exchange, 'last', reply, market).amount)
      assertTrading(exchange, 'last', reply, market)
      return price
    },
  }
}

/** Returns a price if the trigger accepts it. Only a URL’s price may be negative. @throws {Fault} `source_error`. */
export const checkPrice = ({ source }: Pick<PriceMoveConfig, 'source'>, literal: string): string =>
  source === 'url' ? requireNonZero(literal) : requirePositive(literal)

function literalAt(reply: Json, path: string): string {
  const found = compilePath(path).select(reply)
  const literal = found.length === 1 && found[0] !== undefined ? decimalLiteral(found[0]) : undefined
  if (literal === undefined) throw noPriceFault(`${found.length} values match “${path}”, but exactly one number is needed.`)
  return literal
}

function requirePositive(literal: string): string {
  if (readDecimal(literal).coefficient <= 0n) throw noPriceFault(`${literal} is not a price.`)
  return literal
}

/** Zero stays an error: sources send it when they have no data, and no percentage can be measured from it. */
function requireNonZero(literal: string): string {
  if (readDecimal(literal).coefficient === 0n) throw noPriceFault(`${literal} is not a price.`)
  return literal
}

const noPriceFault = (message: string): Fault =>
  new Fault('source_error', message, { remedy: 'Check that the market lists the pair, or check “Path” if you poll a URL.' })
