import { countProviders, MIN_PROVIDERS_APART } from '../kit/sources/compare'
import { describeRisks } from '../kit/sources/upgrade-texts'
import type { PriceOracleConfig } from './config'
import { definePriceOracle } from './definition'
import { legsOf, type MarketContext, ratesOf } from './sources'
import { ask, priceRisksOf } from './v5'

/** Version 3 takes a stablecoin’s dollar rate from Kraken alone, has no spread limit, and gives each URL a vote. */
export const v3 = { ...definePriceOracle(3), replaced: { differs, ask } }

/** Version 4 also requires the pair. */
export const v4 = { ...v3, version: 4, refusesExamples: true as const, asReleased: undefined }

function differs(config: PriceOracleConfig): string | undefined {
  // The demo’s markets always agree.
  if (config.demo && config.custom.length === 0) return undefined
  const markets: MarketContext = { version: 3, atMs: Number.POSITIVE_INFINITY }
  const coins = ratesOf(config, markets).map(({ coin }) => coin)
  const sources = legsOf(config, markets)[0]?.sources ?? []
  const providers = countProviders(sources.map((source) => ({ source })))
  return describeRisks([
    coins.length > 0 && `multiplies every price in ${coins.join(' or ')} by one ticker of Kraken that nothing checks`,
    providers >= MIN_PROVIDERS_APART &&
      `gives no price while the markets are more than ${config.maxSpread}\u00a0% apart, as in a crash or depeg`,
    providers > 1 && providers < sources.length && 'counts several sources of one provider as independent',
    ...priceRisksOf(config, 3),
  ])
}
