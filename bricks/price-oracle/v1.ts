import { FIRST_MARKETS, type PriceOracleConfig } from './config'
import { definePriceOracle } from './definition'
import { legsOf, measureOf, quotesInStablecoin } from './sources'
import v2 from './v2'
import { ask } from './v5'

type Settings = Readonly<Record<string, unknown>>

const areVersion1Defaults = (sources: readonly unknown[]): boolean =>
  sources.length === FIRST_MARKETS[1].length && FIRST_MARKETS[1].every((id) => sources.includes(id))

/**
 * Version 1 defaults to four markets, assumes that a symbol is the same coin on every exchange, and does not mark a price for which a
 * stablecoin was treated as dollars.
 */
export default {
  ...definePriceOracle(1),
  replaced: { differs, upgrade, ask: (config: PriceOracleConfig, settings: Settings) => ask(config, upgrade(settings)) },
}

/** A graph with version 1’s four default markets gets the newest defaults, unless it uses the demo market, which never fails. */
function upgrade({ sources = FIRST_MARKETS[1], ...settings }: Settings): Record<string, unknown> {
  return settings.demo !== true && Array.isArray(sources) && areVersion1Defaults(sources) ? settings : { ...settings, sources }
}

function differs(config: PriceOracleConfig): string | undefined {
  const risk = v2.replaced.differs(config)
  return risk === undefined ? undefined : [marketDifference(config), risk].filter(Boolean).join(' ')
}

function marketDifference(config: PriceOracleConfig): string | undefined {
  if (config.demo) return undefined
  if (areVersion1Defaults(config.sources))
    return 'This version reads four markets, and OKX no longer has dollar pairs, so the run fails if one market is down and another is rate limited. The newest version reads six markets with dollar pairs.'
  const [v1Legs, v2Legs] = ([1, 2] as const).map((version) => legsOf(config, { version, atMs: Number.POSITIVE_INFINITY }))
  const sources = (v1Legs ?? []).flatMap((leg) => leg.sources.map((source) => ({ leg, source })))
  const mismapped = sources.find(
    ({ source: { id, url } }) => !v2Legs?.some((leg) => leg.sources.some((one) => one.id === id && one.url === url)),
  )
  if (mismapped)
    return `${mismapped.source.symbol} is a different pair on ${mismapped.source.title}. The newest version uses the market’s own symbol, or excludes the market.`
  const stablecoin = sources.find(({ leg, source }) => quotesInStablecoin(leg, source))
  if (stablecoin)
    return `The price does not show that ${stablecoin.source.title} quoted it in ${stablecoin.source.quote}. The newest version shows this, and can also convert USDC.`
  if (config.sources.includes('coingecko'))
    return 'CoinGecko caches a price for a minute, so this version can reject it as too old. The newest version allows for the cache.'
  if (measureOf(config) === 'mid' && config.sources.includes('coinbase'))
    return 'This version dates Coinbase’s bid and ask by its last trade. The newest version dates them by the response.'
  return undefined
}
