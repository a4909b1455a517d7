import { activityAt, amountAt, averageAt, type Exchange, member, sourceError, timeAt } from './exchange'

/** MEXC, whose API is modelled on Binance’s. Errors have the form `{code, msg}`. */
export const mexc: Exchange = {
  title: 'MEXC',
  origin: 'https://api.mexc.com',
  documentation: 'https://www.mexc.com/api-docs/spot-v3/market-data-endpoints#24hr-ticker-price-change-statistics',
  names: { GAS: 'GASNEO', GMT: 'STEPN' },
  others: ['BIFI', 'BYN', 'COFI', 'DFI', 'DFT', 'EGC', 'FREE', 'HERO', 'MIMO', 'PROS', 'SIN', 'SOUL'],
  dollars: 'USDT',
  // The rate limit is a weight of 300 per 10 seconds, and a ticker request weighs up to 25.
  limit: { requests: 12, perMs: 10_000, documentation: 'https://www.mexc.com/api-docs/spot-v3/general-info#limits' },
  market: (base, quote) => ({ symbol: `${base}${quote}`, path: `/api/v3/ticker/24hr?symbol=${base}${quote}` }),
  about: (body) => member(body, 'symbol'),
  read(body) {
    const message = member(body, 'msg')
    if (message !== undefined) throw sourceError(`${String(message)} (${String(member(body, 'code'))})`)
    return { amount: amountAt(body, 'lastPrice'), timeMs: timeAt(body, 'closeTime', 'ms') }
  },
  activity: (body) => activityAt(body, { volume: 'volume', bid: 'bidPrice', ask: 'askPrice' }),
  bidAsk: (body) => ({ bid: amountAt(body, 'bidPrice'), ask: amountAt(body, 'askPrice') }),
  vwap: (body) => averageAt(body, 'quoteVolume', 'volume'),
}
