import { countProviders, MIN_PROVIDERS_APART } from '../kit/sources/compare'
import type { PriceOracleConfig } from './config'
import { definePriceOracle } from './definition'
import { legsOf, quotesInStablecoin } from './sources'

/** Version 5 compares prices like any number, and gives each market in a stablecoin a vote of its own. */
export default { ...definePriceOracle(5), refusesExamples: true as const, asReleased: undefined, replaced: { differs } }

function differs(config: PriceOracleConfig, settings: Readonly<Record<string, unknown>>): string | undefined {
  // The demo’s markets always agree.
  if ((config.demo && config.custom.length === 0) || config.allowNegative || config.maxSpread === '0') return undefined
  const legs = legsOf(config, { version: 5, atMs: Number.POSITIVE_INFINITY })
  const mayBeApart = legs.some(({ sources }) => countProviders(sources.map((source) => ({ source }))) >= MIN_PROVIDERS_APART)
  const outvoting = legs.flatMap((leg) => {
    const coins = config.convertTether ? [] : leg.sources.filter((source) => quotesInStablecoin(leg, source)).map(({ quote }) => quote)
    return coins.length < leg.sources.length ? coins.filter((coin, at) => coins.indexOf(coin) < at) : []
  })
  const faults = [
    mayBeApart &&
      settings.spreadLimit === undefined &&
      `gives no price while markets are more than ${config.spreadLimit}\u00a0% apart, as real markets are in a crash`,
    outvoting.length > 0 && `lets markets in ${outvoting[0]} outvote those in dollars if that coin loses its peg`,
  ].filter(Boolean)
  return faults.length > 0 ? `This version ${faults.join(', and ')}.` : undefined
}
