import { KEEPS_REJECTED_TOKEN } from '../kit/access/error-rules'
import { RAISED_MARK_NEEDS_CONFIRMING, readsPageNumber, SKIPS_RAISED_DIGITS } from '../kit/confirmed/describe'
import { followsPriceRule, isPoolEntry, isUrlEntry, mainEntriesOf, minSourcesOf, stablecoinOf, voterOf } from '../kit/sources/entry-traits'
import { MAX_DEFAULT_MIN_PRICES } from '../kit/sources/limits'
import { looksLikePrice } from '../kit/sources/looks-like-price'
import { type SourcesConfig, sourcesConfig } from '../kit/sources/schema'
import { askToClearDefaults, describeRisks, spreadRiskOf, stablecoinRiskOf } from '../kit/sources/upgrade-texts'
import { defineSources } from './definition'

/** Version 2 compares prices like any number, extends a pool’s move beyond its latest price, and lets thin pools vote for a fall. */
export default { ...defineSources(2), replaced: { differs, ask, upgrade } }

type Settings = Readonly<Record<string, unknown>>

/** Turns on “Market price” for a list of URLs that seems to give one. Every other setting stays as the owner set it. */
export function upgrade(settings: Settings): Record<string, unknown> {
  const config = sourcesConfig.safeParse(settings).data
  return config && looksLikePrice(config) ? { ...settings, isPrice: true } : { ...settings }
}

const upgradesToPrice = (config: SourcesConfig): boolean => followsPriceRule({ ...config, isPrice: looksLikePrice(config) })

function ask(config: SourcesConfig, settings: Settings) {
  const isAtRisk = upgradesToPrice(config) && spreadRiskOf(config, config.sources.map(voterOf)) !== undefined
  return isAtRisk ? askToClearDefaults(upgrade(settings), ['spreadLimit']) : undefined
}

function differs(config: SourcesConfig): string | undefined {
  return describeUpgrade(config, [])
}

/** Lists the risks of version 2 that some settings have, after an earlier version’s `own`, and says what else an upgrade changes. */
export function describeUpgrade(config: SourcesConfig, own: readonly (string | false)[]): string | undefined {
  const entries = mainEntriesOf(config.sources)
  const hasPool = entries.some(isPoolEntry)
  const isPrice = upgradesToPrice(config)
  const needsMany = config.minSources === undefined && minSourcesOf(config) > MAX_DEFAULT_MIN_PRICES
  const urls = config.sources.filter(isUrlEntry)
  const readsPage = urls.some(({ confirmed }) => readsPageNumber(confirmed))
  const risks = describeRisks([
    ...own,
    isPrice && spreadRiskOf(config, entries.map(voterOf)),
    isPrice && needsMany && `needs ${minSourcesOf(config)} sources, so three exchanges that agree cannot write`,
    isPrice && stablecoinRiskOf(entries.map(stablecoinOf)),
    hasPool && entries.length > 1 && 'lets one wrong source take the price beyond any that the pools have shown',
    hasPool && entries.length > 1 && 'writes a fall that only thin pools show, which is cheap to fake',
    readsPage && SKIPS_RAISED_DIGITS,
    urls.some(({ request }) => request.auth === 'oauth2') && KEEPS_REJECTED_TOKEN,
  ])
  const changes = [
    isPrice && config.pair === undefined && 'The upgrade turns on “Market price”, which is `"isPrice": true` in a workflow file.',
    isPrice && config.outliers !== undefined && 'The newest version ignores “Outlier threshold” for a price.',
    entries.length > 1 &&
      entries.every(isPoolEntry) &&
      'The newest version stops while all pools are thin, so add exchanges with the upgrade.',
    readsPage && RAISED_MARK_NEEDS_CONFIRMING,
  ]
  return risks && [risks, ...changes].filter(Boolean).join(' ')
}
