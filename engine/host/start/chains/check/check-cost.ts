import { Fault } from '../../../../../bricks/kit'
import type { Chain } from '../../../../interfaces'
import { roundUp } from '../../../../protocol/settle/funding'
import { resourcesOf } from '../../../../protocol/settle/resources'
import { scaledSchedule } from '../../../../protocol/settle/schedule-probe'
import { checkWork, FEE_LIMIT_FACTOR } from '../../../../protocol/settle/setup-work'
import type { Surcharges } from '../../../../protocol/settle/surcharges'
import { costWei } from '../../../../protocol/settle/write-cost'
import { meteringOf } from '../../../../runtime/relayer/metering-of'
import { surchargesOf } from '../../../../runtime/relayer/surcharges-of'
import type { TrialDeployment } from '../trial-deployment'
import { checkFault } from './check-fault'

/** Applies a chain’s gas multiplier to the gas of a delivery. */
export const scaleDeliveryGas = ({ settings }: Chain, gas: number): number => gas * (settings.gas.deliveryMultiplier ?? 1)

/** What a chain check costs, in wei. */
export interface CheckCost {
  /** The fees at the current gas price. */
  expectedWei: bigint
  /** The most that the check may spend. */
  limitWei: bigint
  /** The L1 data fee and the operator fee, which count against the limit too. */
  surcharges: Surcharges
}

/** Estimates the fees of a check’s transactions. It sends nothing. */
export async function estimateCheckCost(chain: Chain, { createFeed, committeeSize, generation }: TrialDeployment): Promise<CheckCost> {
  const { id, name, gas } = chain.settings
  const creation = await chain.simulate(createFeed)
  if (!creation.ok) throw checkFault(`Creating a feed would revert on ${name}: ${creation.reason}.`)
  const surcharges = await surchargesOf(chain)
  if (!surcharges)
    throw new Fault('chain_unreachable', `${name} did not answer the request for its L1 data fee.`, { remedy: 'Try again.', retry: true })

  const metering = await meteringOf(chain)
  const schedule = metering.schedule ?? scaledSchedule(id, resourcesOf(committeeSize, { generation }).feed, creation.gas)
  const { expected, reserved } = checkWork({ ...metering, schedule }, committeeSize, generation, gas.deliveryMultiplier ?? 1)
  return {
    expectedWei: roundUp(costWei(expected, await chain.gasPriceWei(), surcharges)),
    limitWei: roundUp(FEE_LIMIT_FACTOR * costWei(reserved, (await chain.offer()).maxFeePerGasWei, surcharges)),
    surcharges,
  }
}
