import type { ChainCost, ChainInfo } from '@/app/_schemas'
import { RESERVE_FACTOR, roundUp } from '@/engine/core'

/** A millionth of a coin. Costs and balances below it are not shown as a number. */
const MIN_TOP_UP_WEI = 10n ** 12n

/**
 * Proposes what to send so that a relayer pays for 30 days of its other deployments and of this one’s planned writes. It returns 0 while
 * two thirds of that are there, so that a rising gas price does not ask again, and undefined if the balance or the price is unknown.
 */
export function proposeTopUp(relayer: ChainInfo['relayer'], { weiPerFirstWrite, weiPerMonthAtLeast }: ChainCost): bigint | undefined {
  if (!relayer?.targetWei || relayer.balanceWei === null || weiPerFirstWrite === null) return undefined
  const wanted = BigInt(relayer.targetWei) + BigInt(weiPerMonthAtLeast ?? 0) + RESERVE_FACTOR * BigInt(weiPerFirstWrite)
  const balance = BigInt(relayer.balanceWei)
  if (3n * balance >= 2n * wanted) return 0n
  return wanted - balance < MIN_TOP_UP_WEI ? MIN_TOP_UP_WEI : roundUp(wanted - balance)
}

/** Adds what this deployment can spend to the budget that is proposed for the running ones, with the same room for fees to triple. */
export function proposeDailyBudget(
  runningWei: string,
  cost: Pick<ChainCost, 'weiPerMonthAtMost' | 'weiPerFirstWrite' | 'lists'> | undefined,
): bigint {
  // A budget that is used up stops feeds, and in a crash every run writes.
  const averageDay = (3n * BigInt(cost?.weiPerMonthAtMost ?? 0)) / 30n
  // A list is paid on one day, even if it runs monthly or by hand.
  const payday = cost?.lists ? 3n * BigInt(cost.weiPerFirstWrite ?? 0) : 0n
  return roundUp(BigInt(runningWei) + (payday > averageDay ? payday : averageDay))
}
