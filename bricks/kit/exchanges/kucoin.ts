import { activityAt, amountAt, averageAt, type Exchange, member, sourceError, timeAt } from './exchange'

/** KuCoin. An error response has a `code` other than "200000". An unknown market yields a ticker with empty fields. */
export const kucoin: Exchange = {
  title: 'KuCoin',
  origin: 'https://api.kucoin.com',
  documentation: 'https://www.kucoin.com/docs-new/rest/spot-trading/market-data/get-24hr-stats',
  names: { ALT: 'KALT', WAXP: 'WAX' },
  others: ['BIFI', 'VAI'],
  dollars: 'USDT',
  // The rate limit is a weight of 2,000 per 30 seconds, and a ticker request weighs 15.
  limit: { requests: 133, perMs: 30_000, documentation: 'https://www.kucoin.com/docs-new/rate-limit' },
  market: (base, quote) => ({ symbol: `${base}-${quote}`, path: `/api/v1/market/stats?symbol=${base}-${quote}` }),
  about: (body) => member(member(body, 'data'), 'symbol'),
  read(body) {
    const code = member(body, 'code')
    if (code !== '200000') throw sourceError(`${String(member(body, 'msg') ?? 'No message')} (${String(code)})`, code === '429000')
    const ticker = member(body, 'data')
    return { amount: amountAt(ticker, 'last'), timeMs: timeAt(ticker, 'time', 'ms') }
  },
  activity: (body) => activityAt(member(body, 'data'), { volume: 'vol', bid: 'buy', ask: 'sell' }),
  bidAsk(body) {
    const ticker = member(body, 'data')
    return { bid: amountAt(ticker, 'buy'), ask: amountAt(ticker, 'sell') }
  },
  vwap: (body) => averageAt(member(body, 'data'), 'volValue', 'vol'),
}
