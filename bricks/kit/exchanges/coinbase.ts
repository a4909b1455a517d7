import { parseDate } from '../standards/time-zones/parse-date'
import { activityAt, amountAt, type Exchange, member, sourceError } from './exchange'

/** Coinbase Exchange. Errors have the form `{message}`. */
export const coinbase: Exchange = {
  title: 'Coinbase',
  origin: 'https://api.exchange.coinbase.com',
  documentation: 'https://docs.cdp.coinbase.com/api-reference/exchange-api/rest-api/products/get-product-ticker',
  names: { CELO: 'CGLD' },
  limit: { requests: 10, perMs: 1_000, burst: 15, documentation: 'https://docs.cdp.coinbase.com/exchange/rest-api/rate-limits' },
  hasTradeTimestamp: true,
  market: (base, quote) => ({ symbol: `${base}-${quote}`, path: `/products/${base}-${quote}/ticker` }),
  read(body) {
    const message = member(body, 'message')
    if (typeof message === 'string') throw sourceError(message)
    const time = member(body, 'time')
    const timeMs = typeof time === 'string' ? parseDate(time) : Number.NaN
    if (Number.isNaN(timeMs)) throw sourceError('The reply has no time in “time”.')
    return { amount: amountAt(body, 'price'), timeMs }
  },
  activity: (body) => activityAt(body, { volume: 'volume', bid: 'bid', ask: 'ask' }),
  bidAsk: (body) => ({ bid: amountAt(body, 'bid'), ask: amountAt(body, 'ask') }),
}
