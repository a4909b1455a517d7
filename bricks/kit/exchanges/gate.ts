import { activityAt, amountAt, averageAt, type Exchange, member, sourceError } from './exchange'

/** Gate. Errors have the form `{label, message}`. The ticker has no timestamp. */
export const gate: Exchange = {
  title: 'Gate',
  origin: 'https://api.gateio.ws',
  documentation: 'https://www.gate.com/docs/developers/apiv4/en/#get-currency-pair-ticker-information',
  others: ['AXIS', 'BIFI', 'BOX', 'BYN', 'EGG', 'GTC', 'HIT', 'MM', 'MPH', 'RAI', 'SBTC', 'TNC', 'TRAC', 'VAI'],
  dollars: 'USDT',
  limit: { requests: 200, perMs: 10_000, documentation: 'https://www.gate.com/docs/developers/apiv4/en/#frequency-limit-rule' },
  market: (base, quote) => ({ symbol: `${base}_${quote}`, path: `/api/v4/spot/tickers?currency_pair=${base}_${quote}` }),
  about: (body) => member(member(body, 0), 'currency_pair'),
  read(body) {
    const label = member(body, 'label')
    if (label !== undefined)
      throw sourceError(`${String(member(body, 'message') ?? 'No message')} (${String(label)})`, label === 'TOO_MANY_REQUESTS')
    return { amount: amountAt(member(body, 0), 'last') }
  },
  activity: (body) => activityAt(member(body, 0), { volume: 'base_volume', bid: 'highest_bid', ask: 'lowest_ask' }),
  bidAsk(body) {
    const ticker = member(body, 0)
    return { bid: amountAt(ticker, 'highest_bid'), ask: amountAt(ticker, 'lowest_ask') }
  },
  vwap: (body) => averageAt(member(body, 0), 'quote_volume', 'base_volume'),
}
