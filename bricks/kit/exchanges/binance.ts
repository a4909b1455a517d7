import { activityAt, amountAt, type Exchange, member, sourceError, timeAt } from './exchange'

/**
 * The parts shared by exchanges with Binance’s API, which quote in USDT. The MINI ticker has no bid, ask or VWAP, so the FULL ticker is
 * requested only for those measures, and requests for the last price stay unchanged.
 */
export const binanceLike: Pick<Exchange, 'dollars' | 'market' | 'about' | 'read' | 'activity' | 'bidAsk' | 'vwap'> = {
  dollars: 'USDT',
  market(base, quote, measure) {
    const symbol = `${base}${quote}`
    return { symbol, path: `/api/v3/ticker/24hr?symbol=${symbol}&type=${measure === 'last' ? 'MINI' : 'FULL'}` }
  },
  about: (body) => member(body, 'symbol'),
  read(body) {
    const message = member(body, 'msg')
    if (message !== undefined) throw sourceError(`${String(message)} (${String(member(body, 'code'))})`)
    return { amount: amountAt(body, 'lastPrice'), timeMs: timeAt(body, 'closeTime', 'ms') }
  },
  activity: (body) => activityAt(body, { volume: 'volume', bid: 'bidPrice', ask: 'askPrice' }),
  bidAsk: (body) => ({ bid: amountAt(body, 'bidPrice'), ask: amountAt(body, 'askPrice') }),
  vwap: (body) => amountAt(body, 'weightedAvgPrice'),
}

/** Binance. Errors have the form `{code, msg}`. The rate limit is a weight of 6,000 per minute, and a ticker request weighs 2. */
export const binance: Exchange = {
  title: 'Binance',
  origin: 'https://api.binance.com',
  documentation:
    'https://developers.binance.com/docs/binance-spot-api-docs/rest-api/market-data-endpoints#24hr-ticker-price-change-statistics',
  limit: { requests: 3_000, perMs: 60_000, documentation: 'https://developers.binance.com/docs/binance-spot-api-docs/rest-api/limits' },
  ...binanceLike,
}
