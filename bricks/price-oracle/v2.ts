import { describeRisks } from '../kit/sources/upgrade-texts'
import type { PriceOracleConfig } from './config'
import { definePriceOracle } from './definition'
import { ask, priceRisksOf } from './v5'

/** Version 2 takes the median of whatever its sources return, without comparing them or checking that they are live. */
export default { ...definePriceOracle(2), replaced: { differs, ask } }

function differs(config: PriceOracleConfig): string | undefined {
  const hasCustom = config.custom.length > 0
  // The demo’s markets always trade and agree.
  if (config.demo && !hasCustom) return undefined
  const own = hasCustom
    ? 'averages sources that contradict each other, drops negative prices even if most sources report them, and accepts a custom source’s price however old it is'
    : 'averages markets that contradict each other, and takes a frozen ticker’s last trade as current'
  return describeRisks([own, ...priceRisksOf(config, 2)])
}
