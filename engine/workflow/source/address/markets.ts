import { type Exact, hostOf, medianOf, readDecimal } from '../../../../bricks/kit'
import { EXCHANGE_IDS, type ExchangeId, exchanges } from '../../../../bricks/kit/exchanges'
import { ask } from '../../../../bricks/kit/exchanges/ask'
import { DEMO_HOST } from '../../../../bricks/kit/http/demo-host'
import { ONE, productOf } from '../../../../bricks/kit/numbers/significant'
import { marketSourceOf } from '../../../../bricks/kit/sources/entry-traits'
import { DEFAULT_MAX_SPREAD } from '../../../../bricks/kit/sources/limits'
import { isWithinSpread } from '../../../../bricks/kit/sources/majority'
import { marketEntry } from '../../../../bricks/kit/sources/price-entries'
import type { Found, Probe } from './probe'
import { usualMarketsOf } from './quote-prices'

/** Every host that a probe may request. */
export const PROBE_HOSTS = [DEMO_HOST, ...EXCHANGE_IDS.map((id) => hostOf(exchanges[id].origin))]

/** Returns the exchanges that answer for a symbol, in dollars or in the stablecoin that they use instead. */
export async function findMarkets(
  { http, nowMs, known }: Probe,
  base: string,
  { ids = EXCHANGE_IDS, maxAgeMs }: { ids?: readonly ExchangeId[]; maxAgeMs?: number | undefined },
): Promise<Found[]> {
  const found = ids.map(async (exchange): Promise<Found[]> => {
    const { title, dollars: currency = 'USD' } = exchanges[exchange]
    const entry = marketEntry.parse({
      kind: 'market',
      name: title,
      exchange,
      pair: `${base}/${currency}`,
      maxAgeMs,
      ...(known.isDemo && { demo: true }),
    })
    const source = base === currency ? undefined : marketSourceOf(entry)
    const answer = source && (await ask(http, source, { timeoutMs: 4000, retries: 0, maxAgeMs: entry.maxAgeMs }, nowMs, () => {}))
    if (!answer?.ok) return []
    const shown = known.isDemo ? `${title} (demo market)` : title
    return [{ entry, title: shown, price: readDecimal(answer.amount), symbols: [base, currency], currency, assumptions: [], warnings: [] }]
  })
  return (await Promise.all(found)).flat()
}

/** A currency’s price in dollars, and the exchanges that agree on it. */
export interface DollarPrice {
  price: Exact
  markets: ExchangeId[]
}

/** Returns a function that looks up each currency’s dollar price once. It gives undefined unless two exchanges agree. */
export function createDollarPrices(probe: Probe): (currency: string) => Promise<DollarPrice | undefined> {
  const cache = new Map([['USD', Promise.resolve<DollarPrice | undefined>({ price: ONE, markets: [] })]])
  async function lookUp(currency: string): Promise<DollarPrice | undefined> {
    const quotes = await Promise.all(
      (await findMarkets(probe, currency, { ids: usualMarketsOf(currency) })).map(async ({ entry, price, currency: quote }) => {
        const rate = await priceOf(quote)
        return rate && entry.kind === 'market' ? [{ id: entry.exchange, price: productOf(price, rate.price) }] : []
      }),
    )
    const all = quotes.flat()
    const price = medianOf(
      all.map((quote) => quote.price),
      'lower',
    )
    const agreeing = all.filter((quote) => price && isWithinSpread(quote.price, price, { maxSpread: DEFAULT_MAX_SPREAD }))
    return price && agreeing.length >= 2 ? { price, markets: agreeing.map(({ id }) => id) } : undefined
  }
  function priceOf(currency: string) {
    const price = cache.get(currency) ?? lookUp(currency)
    cache.set(currency, price)
    return price
  }
  return priceOf
}
