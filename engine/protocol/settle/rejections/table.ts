import { parseEther } from 'viem'
import type { Rejection, RejectionClass } from './classes'

/** The first row that matches decides. A named group of a pattern is a limit of `NamedLimits`. */
const TABLE: readonly [RejectionClass, RegExp][] = [
  ['known', /already (known|imported|exists)|known transaction/i],
  ['nonce_used', /nonce (is )?too low|already been used/i],
  ['replacement_underpriced', /replacement transaction underpriced/i],
  ['fee_too_low', /gas tip cap \d+, minimum needed (?<minTipWei>\d+)/i],
  ['fee_too_low', /underpriced|fee too low|priority is too low|less than block base fee/i],
  ['fee_too_high', /exceeds the configured cap \((?<maxTotalFeeCoins>[\d.]+) ether\)/i],
  ['unfunded', /insufficient funds/i],
  ['gas_too_low', /intrinsic gas too low/i],
  ['gas_too_high', /exceeds block gas limit/i],
  ['type_unsupported', /transaction type not supported/i],
  ['nonce_gap', /nonce too high/i],
  ['busy', /txpool is full/i],
  ['refused', /oversized data/i],
]

/**
 * Classifies the text of an error that a node returned for `eth_sendRawTransaction`.
 * @example classifyRejection('transaction underpriced') // { class: 'fee_too_low' }
 */
export function classifyRejection(message: string): Rejection {
  for (const [found, pattern] of TABLE) {
    const match = pattern.exec(message)
    if (!match) continue
    const { minTipWei, maxTotalFeeCoins } = match.groups ?? {}
    return {
      class: found,
      ...(minTipWei && { minTipWei: BigInt(minTipWei) }),
      ...(maxTotalFeeCoins && { maxTotalFeeWei: parseEther(maxTotalFeeCoins) }),
    }
  }
  return { class: 'unknown' }
}
