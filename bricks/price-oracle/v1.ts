import { FIRST_MARKETS, type PriceOracleConfig } from './config'
import { priceOracleAt } from './definition'
import { legsOf, measureOf, standsForDollars } from './sources'
import v2 from './v2'

const areFirst = (sources: readonly unknown[]): boolean =>
  sources.length === FIRST_MARKETS[1].length && FIRST_MARKETS[1].every((id) => sources.includes(id))

/** Asks four markets where none are chosen, takes a name for the same coin everywhere, and says nothing on the price of coins taken for dollars. */
export default {
  ...priceOracleAt(1),
  replaced: {
    differs,
    /** Whoever has the four markets that it began with gets those that the newest begins with; the demo’s never fail. */
    upgrade({ sources = FIRST_MARKETS[1], ...settings }: Readonly<Record<string, unknown>>) {
      return settings.demo !== true && Array.isArray(sources) && areFirst(sources) ? settings : { ...settings, sources }
    },
  },
}

function differs(config: PriceOracleConfig): string | undefined {
  const risk = v2.replaced.differs(config)
  return risk === undefined ? undefined : [marketDifference(config), risk].filter(Boolean).join(' ')
}

function marketDifference(config: PriceOracleConfig): string | undefined {
  if (config.demo) return undefined
  if (areFirst(config.sources))
    return 'Four markets are asked here, and OKX no longer trades for dollars: one that fails and one that limits requests end the run. The newest version asks six that trade for dollars.'
  const [now, next] = ([1, 2] as const).map((version) => legsOf(config, { version, atMs: Number.POSITIVE_INFINITY }))
  const sources = (now ?? []).flatMap((leg) => leg.sources.map((source) => ({ leg, source })))
  const wrong = sources.find(({ source: { id, url } }) => !next?.some((leg) => leg.sources.some((one) => one.id === id && one.url === url)))
  if (wrong)
    return `${wrong.source.symbol} is not this pair at ${wrong.source.title}. The newest version asks by the market’s own name, or leaves it out.`
  const stablecoin = sources.find(({ leg, source }) => standsForDollars(leg, source))
  if (stablecoin)
    return `The price does not say that ${stablecoin.source.title} gave it in ${stablecoin.source.quote}. The newest version says so, and can convert USDC too.`
  if (config.sources.includes('coingecko'))
    return 'CoinGecko gives a price again for a minute, and here it is then too old. The newest version allows for that minute.'
  if (measureOf(config) === 'mid' && config.sources.includes('coinbase'))
    return 'Bid and ask of Coinbase count as old as its last trade here. The newest version dates them by the reply.'
  return undefined
}
