import { activityAt, amountAt, averageAt, type Exchange, member, sourceError, timeAt } from './exchange'

/** HTX (formerly Huobi). Amounts are JSON numbers. Errors have HTTP status 200 and `status: "error"`. */
export const htx: Exchange = {
  title: 'HTX',
  origin: 'https://api.huobi.pro',
  documentation: 'https://huobiapi.github.io/docs/spot/v1/en/#get-latest-aggregated-ticker',
  others: ['BIFI', 'GET', 'GTC', 'HIT', 'NGL', 'PNT', 'SBTC', 'SOUL'],
  dollars: 'USDT',
  // This is the limit without an API key. The limit with a key is much higher.
  limit: { requests: 10, perMs: 1_000, documentation: 'https://huobiapi.github.io/docs/spot/v1/en/#rate-limiting-rule' },
  market(base, quote) {
    const symbol = `${base}${quote}`.toLowerCase()
    return { symbol, path: `/market/detail/merged?symbol=${symbol}` }
  },
  read(body) {
    if (member(body, 'status') !== 'ok') {
      const code = String(member(body, 'err-code') ?? 'no code')
      throw sourceError(`${String(member(body, 'err-msg') ?? 'No message')} (${code})`, /limit|too-many|busy/.test(code))
    }
    return { amount: amountAt(member(body, 'tick'), 'close'), timeMs: timeAt(body, 'ts', 'ms') }
  },
  activity: (body) => activityAt(member(body, 'tick'), { volume: 'amount', bid: 'bid', ask: 'ask' }),
  bidAsk(body) {
    const ticker = member(body, 'tick')
    return { bid: amountAt(member(ticker, 'bid'), 0), ask: amountAt(member(ticker, 'ask'), 0) }
  },
  vwap: (body) => averageAt(member(body, 'tick'), 'vol', 'amount'),
}
