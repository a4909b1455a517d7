import { formatGwei } from 'viem'
import type { ChainCost, DeploymentWarning } from '@/app/_schemas'
import { groupMaxGasPriceWei, profileOf } from '@/engine/server'
import type { CostInputs } from './costs'

/** The peak gas price of a chain without a profile is taken as this multiple of its current one, which is Polygon’s ratio. */
const PEAK_FACTOR = 4n

const gwei = (wei: bigint) => Number(formatGwei(wei)).toLocaleString('en-US', { maximumSignificantDigits: 3 })

/** Warns about each group whose report would exceed the nodes’ default fee cap before the gas price reaches the chain’s peak. */
export function feeCapWarnings(
  costs: readonly Pick<ChainCost, 'chain' | 'name' | 'local' | 'gasPriceWei' | 'group'>[],
  { n, chains, groupGas }: Pick<CostInputs, 'n' | 'chains' | 'groupGas'>,
): DeploymentWarning[] {
  return costs.flatMap(({ chain, name, local, gasPriceWei, group }) => {
    if (!group || local) return []
    const gasPerFeed = groupGas?.find((one) => one.chain === chain)?.gasPerFeed
    const maxWei = groupMaxGasPriceWei(chain, {
      n,
      feeds: group.feeds,
      gasPerFeed,
      deliveryMultiplier: chains?.[chain]?.deliveryMultiplier,
    })
    const profile = profileOf(chain)
    const nowWei = BigInt(gasPriceWei ?? 0)
    const peakWei = profile ? profile.peakBaseFeeWei.value + profile.minTipWei.value : PEAK_FACTOR * nowWei
    if (maxWei === null || (maxWei >= peakWei && maxWei >= nowWei)) return []
    const comparison = profile && peakWei > nowWei ? `can reach ${gwei(peakWei)} gwei` : `is ${gwei(nowWei)} gwei now`
    return {
      code: 'group_fee_cap',
      chain,
      message: `If all ${group.feeds} feeds are due, the group stops writing above about ${gwei(maxWei)} gwei, where it exceeds the default fee cap of RPC nodes. The gas price on ${name} ${comparison}.`,
      remedy: 'Split the feeds over several deployments, or ask an admin for an RPC node with a higher fee cap.',
    }
  })
}
