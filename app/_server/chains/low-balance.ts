import { type Metering, worksOf } from '@/engine/server'

/** The relayer sends a transaction only if it can pay its whole gas limit at the max fee, which is about this many times its price. */
export const RESERVE_FACTOR = 3n
/** A relayer’s balance counts as low if it pays for fewer writes than this. */
const LOW_AT_WRITES = 50
/** The write that a balance is compared with: an update with the deploy sheet’s defaults. */
const USUAL_WRITE = { n: 7, generation: 2, isFeed: true, keepsAll: true, deliveryGas: 0 } as const

/** Whether a relayer will soon be unable to send a report that gives its receiver `deliveryGas`, however little of that is used. */
export function isBalanceLow(balanceWei: bigint | null, gasPriceWei: bigint | null, metering: Metering, deliveryGas: number): boolean {
  const gas = BigInt(worksOf(metering, USUAL_WRITE).value.gas * LOW_AT_WRITES) + RESERVE_FACTOR * BigInt(deliveryGas)
  return balanceWei !== null && (balanceWei === 0n || balanceWei < (gasPriceWei ?? 0n) * gas)
}
