import { amountAt, averageAt, type Exchange, type Market, member, sourceError } from './exchange'

/** Gemini. Errors have the form `{result: "error", reason, message}`. The ticker’s timestamp belongs to the volume, so it is not used. */
export const gemini: Exchange = {
  title: 'Gemini',
  origin: 'https://api.gemini.com',
  documentation: 'https://docs.gemini.com/rest/market-data#get-ticker',
  // The published limit is 120 requests per minute, evenly spaced. Requests beyond a burst of five are rejected.
  limit: { requests: 1, perMs: 500, documentation: 'https://developer.gemini.com/rate-limit' },
  market(base, quote) {
    const symbol = `${base}${quote}`.toLowerCase()
    return { symbol, path: `/v1/pubticker/${symbol}` }
  },
  read(body) {
    if (member(body, 'result') === 'error') {
      const reason = String(member(body, 'reason') ?? 'no reason')
      throw sourceError(
        `${String(member(body, 'message') ?? 'No message')} (${reason})`,
        reason === 'RateLimit' || reason === 'Maintenance',
      )
    }
    return { amount: amountAt(body, 'last') }
  },
  activity: (body, market) => ({
    volume: member(member(body, 'volume'), baseOf(market)),
    bid: member(body, 'bid'),
    ask: member(body, 'ask'),
  }),
  bidAsk: (body) => ({ bid: amountAt(body, 'bid'), ask: amountAt(body, 'ask') }),
  vwap: (body, market) => averageAt(member(body, 'volume'), market.quote, baseOf(market)),
}

/** Returns a market’s base currency as the ticker’s `volume` object spells it. That object is keyed by currency symbol. */
const baseOf = ({ symbol, quote }: Market): string => symbol.slice(0, symbol.length - quote.length).toUpperCase()
