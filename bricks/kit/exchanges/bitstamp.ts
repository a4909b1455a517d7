import { activityAt, amountAt, type Exchange, member, sourceError, timeAt } from './exchange'

/** Bitstamp. Errors have the form `{status: "error", reason}` or `{error}`. */
export const bitstamp: Exchange = {
  title: 'Bitstamp',
  origin: 'https://www.bitstamp.net',
  documentation: 'https://www.bitstamp.net/api/#tag/Tickers/operation/GetMarketTicker',
  names: { USTC: 'UST' },
  others: ['UST'],
  // The published limit is 10,000 requests per 10 minutes.
  limit: { requests: 1_000, perMs: 60_000, documentation: 'https://www.bitstamp.net/api/' },
  market(base, quote) {
    const symbol = `${base}${quote}`.toLowerCase()
    return { symbol, path: `/api/v2/ticker/${symbol}/` }
  },
  read(body) {
    const error = member(body, 'reason') ?? member(body, 'error')
    if (error !== undefined) throw sourceError(typeof error === 'string' ? error : JSON.stringify(error))
    return { amount: amountAt(body, 'last'), timeMs: timeAt(body, 'timestamp', 's') }
  },
  activity: (body) => activityAt(body, { volume: 'volume', bid: 'bid', ask: 'ask' }),
  bidAsk: (body) => ({ bid: amountAt(body, 'bid'), ask: amountAt(body, 'ask') }),
  vwap: (body) => amountAt(body, 'vwap'),
}
