import { Fault } from '../../../bricks/kit/fault'
import type { ChainSettings, SignedTransaction } from '../../interfaces/chain'
import type { NamedLimits } from '../../protocol/settle/rejections/classes'

type FeeSettings = Pick<ChainSettings, 'name' | 'fees'>

/** The fees that a transaction offers per unit of gas. On a legacy chain both fields hold the gas price. */
export type FeeOffer = Pick<SignedTransaction, 'maxFeePerGasWei' | 'maxPriorityFeePerGasWei'>

/** A chain’s current prices per unit of gas. On a chain without a base fee, `baseFeeWei` is zero and `tipWei` is the whole gas price. */
export interface FeeMarket {
  baseFeeWei: bigint
  tipWei: bigint
}

/**
 * Computes the fees of a new transaction, or the raised fees (fee bump) of one that replaces `bumpOf`. The maximum fee is the base fee
 * times the chain’s multiplier, which allows for a rising base fee, plus the tip, limited by the chain’s cap. A replacement raises both
 * fees by at least 12.5 %, as nodes require.
 *
 * Only a replacement multiplies the tip. Nodes suggest the tip that recent transactions paid, so on a quiet chain the engine would
 * otherwise outbid itself up to the cap.
 * @throws {Fault} `fee_above_cap` when the cap is too low for a transaction that could be mined.
 */
export function offerFees(
  { name, fees: { kind, multiplier, capWei } }: FeeSettings,
  { baseFeeWei, tipWei }: FeeMarket,
  bumpOf?: FeeOffer,
): FeeOffer {
  const min = bumpOf ? raise(bumpOf.maxFeePerGasWei) : baseFeeWei + (baseFeeWei === 0n ? tipWei : 0n)
  if (min > capWei)
    throw new Fault('fee_above_cap', `${name} needs ${min} wei per unit of gas, above the cap of ${capWei}.`, {
      remedy: 'Wait until gas is cheaper, or raise the chain’s fee cap.',
      retry: true,
    })
  const baseFeeWithHeadroom = scale(baseFeeWei, multiplier)
  if (kind === 'legacy') {
    // A legacy gas price is paid in full, so any headroom shows up in the next suggested tip. Adding the two would compound, so the larger
    // one is used.
    const marketPrice = baseFeeWei + (bumpOf ? scale(tipWei, multiplier) : tipWei)
    const price = atMost(capWei, atLeast(min, atLeast(baseFeeWithHeadroom, marketPrice)))
    return { maxFeePerGasWei: price, maxPriorityFeePerGasWei: price }
  }
  const tip = bumpOf ? atLeast(raise(bumpOf.maxPriorityFeePerGasWei), scale(tipWei, multiplier)) : tipWei
  const maxFeePerGasWei = atMost(capWei, atLeast(min, baseFeeWithHeadroom + tip))
  return { maxFeePerGasWei, maxPriorityFeePerGasWei: atMost(maxFeePerGasWei, tip) }
}

/**
 * Returns the fees for a transaction that a node rejected as underpriced: enough for the market and for the minimums that the node named.
 * Null if those ask for no more than it offers, or for more than the chain’s cap. Raising fees on a guess is left to the fee bump.
 */
export function feesAbove(settings: FeeSettings, market: FeeMarket, rejected: FeeOffer, named: NamedLimits): FeeOffer | null {
  const { minTipWei = 0n, minFeeWei = 0n } = named
  const isLegacy = settings.fees.kind === 'legacy'
  const baseFeeWei = atLeast(minFeeWei, market.baseFeeWei)
  const tipWei = atLeast(minTipWei, market.tipWei)
  const isEnough = rejected.maxFeePerGasWei >= baseFeeWei + (isLegacy ? tipWei : 0n) && rejected.maxPriorityFeePerGasWei >= tipWei
  if (isEnough || baseFeeWei + minTipWei > settings.fees.capWei) return null
  const offer = offerFees(settings, { baseFeeWei, tipWei: isLegacy ? tipWei : atLeast(rejected.maxPriorityFeePerGasWei, tipWei) })
  return offer.maxFeePerGasWei > rejected.maxFeePerGasWei || offer.maxPriorityFeePerGasWei > rejected.maxPriorityFeePerGasWei ? offer : null
}

/**
 * Returns the fees for a transaction that may offer at most `limitWei` per unit of gas, by giving up headroom. A limit that does not explain
 * the rejection is rounded or unknown, and then only the headroom for one block is kept. Null if no lower offer could be mined now.
 */
export function feesBelow(
  settings: FeeSettings,
  market: FeeMarket,
  rejected: FeeOffer,
  limitWei: bigint,
  named: NamedLimits = {},
): FeeOffer | null {
  const isLegacy = settings.fees.kind === 'legacy'
  const baseFeeWei = atLeast(named.minFeeWei ?? 0n, market.baseFeeWei)
  const minTipWei = atLeast(named.minTipWei ?? 0n, isLegacy ? market.tipWei : atMost(rejected.maxPriorityFeePerGasWei, market.tipWei))
  const maxWei = limitWei < rejected.maxFeePerGasWei ? limitWei : raise(baseFeeWei) + minTipWei
  // The tip is kept if it fits, because it may be a minimum that a node has named earlier.
  const tipWei = isLegacy || rejected.maxPriorityFeePerGasWei > maxWei ? minTipWei : atLeast(minTipWei, rejected.maxPriorityFeePerGasWei)
  const maxFeePerGasWei = atMost(maxWei, offerFees(settings, { baseFeeWei, tipWei }).maxFeePerGasWei)
  if (maxFeePerGasWei >= rejected.maxFeePerGasWei || maxFeePerGasWei < baseFeeWei + minTipWei) return null
  return { maxFeePerGasWei, maxPriorityFeePerGasWei: isLegacy ? maxFeePerGasWei : atMost(maxFeePerGasWei, tipWei) }
}

/** Multiplies an integer by a factor of up to three decimals, rounding up. */
export function scale(amount: bigint, factor: number): bigint {
  return (amount * BigInt(Math.round(factor * 1000)) + 999n) / 1000n
}

/** Raises a fee by 12.5 %, and by at least one wei. */
function raise(wei: bigint): bigint {
  return wei + atLeast(1n, (wei + 7n) / 8n)
}

function atLeast(min: bigint, value: bigint): bigint {
  return value < min ? min : value
}

function atMost(max: bigint, value: bigint): bigint {
  return value > max ? max : value
}
