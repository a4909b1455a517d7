import type { Exchange, Market, Measure } from './exchange'

/** Returns the exchange’s symbol for a coin, or undefined if the common symbol denotes a different coin there. */
const exchangeSymbol = ({ names = {}, others = [] }: Exchange, symbol: string): string | undefined =>
  Object.hasOwn(names, symbol) ? names[symbol] : others.includes(symbol) ? undefined : symbol

/**
 * Returns an exchange’s market for a pair, substituting its stablecoin if it has no USD markets. Returns undefined if the market is known
 * not to exist.
 */
export function marketOf(exchange: Exchange, base: string, quote: string, measure: Measure): Market | undefined {
  const actualQuote = quote === 'USD' ? (exchange.dollars ?? quote) : quote
  const [from, to] = [exchangeSymbol(exchange, base), exchangeSymbol(exchange, actualQuote)]
  // If a stablecoin substitutes for USD, the exchange cannot give that stablecoin’s own USD price.
  const isSubstituteItself = actualQuote !== quote && base === actualQuote
  const found = from === undefined || to === undefined || isSubstituteItself ? undefined : exchange.market(from, to, measure)
  return found && { ...found, quote: actualQuote }
}
