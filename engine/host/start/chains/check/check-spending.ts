import { formatEther, size } from 'viem'
import { Fault } from '../../../../../bricks/kit'
import type { Receipt, SignedTransaction } from '../../../../interfaces'
import { surchargeWei } from '../../../../protocol/settle/surcharges'
import type { CheckCost } from './check-cost'

interface Spending {
  signed: SignedTransaction
  receipt?: Receipt
}

/** Returns the fee that a mined transaction has paid. */
export const feeWeiOf = ({ gasUsed, effectiveGasPriceWei }: Receipt): bigint => gasUsed * effectiveGasPriceWei

/**
 * Checks that transactions cannot cost more than the limit. A nonce costs the fee of its receipt. Until then it may cost the maximum of any
 * of its transactions, because even a rejected one may be mined.
 * @throws {Fault} `chain_check_too_expensive`.
 */
export function assertWithinLimit({ limitWei, surcharges }: CheckCost, transactions: readonly Spending[]): void {
  const byNonce = new Map<number, bigint>()
  for (const { signed } of transactions) {
    // No transaction can cap its L1 data fee. Counting it twice leaves a margin for a rising price.
    const work = { gas: Number(signed.gas), bytes: size(signed.raw), transactions: 1 }
    const maxWei = signed.gas * signed.maxFeePerGasWei + 2n * surchargeWei(surcharges, work)
    if (maxWei > (byNonce.get(signed.nonce) ?? 0n)) byNonce.set(signed.nonce, maxWei)
  }
  for (const { signed, receipt } of transactions) if (receipt) byNonce.set(signed.nonce, feeWeiOf(receipt))
  const wei = [...byNonce.values()].reduce((sum, one) => sum + one, 0n)
  if (wei <= limitWei) return
  const amounts = `${formatEther(wei)}, above the limit of ${formatEther(limitWei)}`
  throw new Fault('chain_check_too_expensive', `The next transaction could raise the check’s fees to ${amounts}, so it was not sent.`, {
    remedy: 'Run the check again with a higher --max-cost, or when gas is cheaper.',
  })
}
