import { Fault } from '../../../../../bricks/kit'
import type { Chain } from '../../../../interfaces'
import { firstBytes, firstGas, settleGas } from '../../../../protocol/settle/gas'
import { type Surcharges, surchargeWei } from '../../../../protocol/settle/surcharges'
import { surchargesOf } from '../../../../runtime/relayer/surcharges-of'
import { FEE_LIMIT_FACTOR } from '../setup-budget'
import { roundUp } from '../setup-funding'
import type { TrialDeployment } from '../trial-deployment'
import { checkFault } from './check-fault'

const TRANSFER = { gas: 21_000, bytes: 128 }

/** The default gas limit of Contract write. The check’s calls need less, but a node may fail to estimate a call that leaves much unused. */
export const CALL_DELIVERY_GAS = 200_000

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

/** Estimates the fees of a check’s transactions: a feed, a signer set, three reports and two empty transfers. It sends nothing. */
export async function estimateCheckCost(chain: Chain, { createFeed, committeeSize, generation }: TrialDeployment): Promise<CheckCost> {
  const { name } = chain.settings
  const creation = await chain.simulate(createFeed)
  if (!creation.ok) throw checkFault(`Creating a feed would revert on ${name}: ${creation.reason}.`)
  const surcharges = await surchargesOf(chain)
  if (!surcharges)
    throw new Fault('chain_unreachable', `${name} did not answer the request for its L1 data fee.`, { remedy: 'Try again.', retry: true })

  const first = firstGas(committeeSize, { generation })
  const sizes = firstBytes(committeeSize, { generation })
  // A call costs about as much as a first-generation update, because the anchor stores the status of both.
  const usualGas = first.feed + first.signerSet + first.settlement + 2 * (settleGas(committeeSize) + TRANSFER.gas)
  // Only the feed’s creation can be simulated in advance. Its estimate converts the other amounts to this chain’s unit of gas.
  const gas = (BigInt(usualGas) * creation.gas) / BigInt(first.feed)
  const bytes = sizes.feed + sizes.signerSet + 3 * sizes.settlement + 2 * TRANSFER.bytes
  const otherFeesWei = surchargeWei(surcharges, { gas: Number(gas), bytes, transactions: 7 })
  // A report’s gas limit also covers the gas that its receiver is given and does not use.
  const gasWithUnused = gas + BigInt(scaleDeliveryGas(chain, CALL_DELIVERY_GAS))
  return {
    expectedWei: roundUp(gas * (await chain.gasPriceWei()) + otherFeesWei),
    limitWei: roundUp(FEE_LIMIT_FACTOR * (gasWithUnused * (await chain.offer()).maxFeePerGasWei + otherFeesWei)),
    surcharges,
  }
}
