import { MAX_DEFAULT_MIN_PRICES } from '../kit/sources/limits'
import { askToClearDefaults, describeRisks, spreadRiskOf, stablecoinRiskOf } from '../kit/sources/upgrade-texts'
import { isPositivePrice, type PriceOracleConfig } from './config'
import { definePriceOracle } from './definition'
import { legsOf, type MarketContext, quotesInStablecoin } from './sources'

/** Version 5 compares prices like any number, and gives each market in a stablecoin a vote of its own. */
export default { ...definePriceOracle(5), refusesExamples: true as const, asReleased: undefined, replaced: { differs, ask } }

const legsAt = (config: PriceOracleConfig, version: MarketContext['version']) => legsOf(config, { version, atMs: Number.POSITIVE_INFINITY })

/** Versions 1 and 2 have no max spread, and get the default one in an upgrade. */
const upgradesToPrice = (config: PriceOracleConfig): boolean => config.maxSpread === undefined || isPositivePrice(config)

/** Every earlier version asks this, with the settings of its plain upgrade. */
export function ask(config: PriceOracleConfig, upgraded: Readonly<Record<string, unknown>>) {
  return upgradesToPrice(config) ? askToClearDefaults(upgraded, ['spreadLimit', 'minSources']) : undefined
}

function differs(config: PriceOracleConfig): string | undefined {
  // The demo’s markets always agree.
  return config.demo && config.custom.length === 0 ? undefined : describeRisks(priceRisksOf(config, 5))
}

/** Lists the risks that the price rule ends, as far as a version has them. Versions 1 and 2 need no agreement. */
export function priceRisksOf(config: PriceOracleConfig, version: MarketContext['version']): (string | false | undefined)[] {
  if (!upgradesToPrice(config)) return []
  const legs = legsAt(config, version)
  const spreadRisks = legs.map(({ sources }) =>
    spreadRiskOf(
      config,
      sources.map((source) => ({ source })),
    ),
  )
  const stablecoinRisks = legs.map((leg) =>
    stablecoinRiskOf(leg.sources.map((source) => (quotesInStablecoin(leg, source) ? source.quote : undefined))),
  )
  const needsThree = version >= 3 && config.minSources === MAX_DEFAULT_MIN_PRICES
  return [
    spreadRisks.find(Boolean),
    needsThree && 'needs three markets that agree, even if only three answer',
    !config.convertTether && stablecoinRisks.find(Boolean),
  ]
}
