import { countProviders, MIN_PROVIDERS_APART } from '../kit/sources/compare'
import { followsPriceRule, isPoolEntry, mainEntriesOf, minSourcesOf, voterOf } from '../kit/sources/entry-traits'
import { MAX_DEFAULT_MIN_PRICES } from '../kit/sources/limits'
import { looksLikePrice } from '../kit/sources/looks-like-price'
import { type SourcesConfig, sourcesConfig } from '../kit/sources/schema'
import { defineSources } from './definition'

/** Version 2 compares prices like any number, extends a pool’s move beyond its latest price, and lets thin pools vote for a fall. */
export default { ...defineSources(2), replaced: { differs, upgrade } }

type Settings = Readonly<Record<string, unknown>>

/** Turns on “Market price” for a list of URLs that seems to give one. Every other setting stays as the owner set it. */
export function upgrade(settings: Settings): Record<string, unknown> {
  const config = sourcesConfig.safeParse(settings).data
  return config && looksLikePrice(config) ? { ...settings, isPrice: true } : { ...settings }
}

function differs(config: SourcesConfig, settings: Settings): string | undefined {
  const entries = mainEntriesOf(config.sources)
  const pools = entries.filter(isPoolEntry)
  const isPrice = followsPriceRule({ ...config, isPrice: looksLikePrice(config) })
  const mayBeApart = isPrice && settings.spreadLimit === undefined && countProviders(entries.map(voterOf)) >= MIN_PROVIDERS_APART
  const needsMany = isPrice && config.minSources === undefined && minSourcesOf(config) > MAX_DEFAULT_MIN_PRICES
  const faults = [
    mayBeApart && `writes nothing while markets are more than ${config.spreadLimit}\u00a0% apart, as real markets are in a crash`,
    needsMany && `needs ${minSourcesOf(config)} sources, so three exchanges that agree cannot write`,
    pools.length > 0 && entries.length > 1 && 'lets one wrong source take the price beyond any that the pools have shown',
  ].filter(Boolean)
  return faults.length > 0 ? `This version ${faults.join(', and ')}.` : undefined
}
