import { formatEther } from 'viem'
import type { Work } from './surcharges'
import { type Metering, worksOf } from './write-cost'

/** The relayer sends a transaction only if it can pay its whole gas limit at the max fee, which is about this many times its price. */
export const RESERVE_FACTOR = 3n
/** A relayer’s balance counts as low if it pays for fewer updates than this. */
const LOW_AT_UPDATES = 50n
/** The number of days that a suggested top-up pays for. */
export const FUNDED_DAYS = 30n
/** A proposed budget leaves room for fees to rise by this factor, because a budget that is used up stops feeds. */
const BUDGET_HEADROOM = 3n

/** What a relayer’s balance is compared with. */
interface RelayerLoad {
  metering: Metering
  gasPriceWei: bigint
  /** What deployments have spent today or yesterday, whichever is more. */
  dailyWei: bigint
  /** The most gas that a report gives its receiver. The balance must cover it, however little of it is used. */
  deliveryGas?: number
}

const max = (a: bigint, b: bigint) => (a > b ? a : b)

/** Returns the work of a feed update with the deploy sheet’s defaults. */
export const usualUpdateOf = (metering: Metering): Work =>
  worksOf(metering, { n: 7, generation: 2, isFeed: true, keepsAll: true, deliveryGas: 0 }).value

/** Returns the balance below which the relayer of an EVM chain is low on funds. */
export const lowBalanceOf = ({ metering, gasPriceWei, dailyWei, deliveryGas = 0 }: RelayerLoad): bigint =>
  max(dailyWei, gasPriceWei * (LOW_AT_UPDATES * BigInt(usualUpdateOf(metering).gas) + RESERVE_FACTOR * BigInt(deliveryGas)))

/** Says how much to send to which address, and how long that lasts. */
export function describeTopUp(load: RelayerLoad, { address, name, symbol }: { address: string; name: string; symbol: string }): string {
  const { metering, gasPriceWei, dailyWei } = load
  const perDayWei = max(dailyWei, 24n * gasPriceWei * BigInt(usualUpdateOf(metering).gas))
  if (perDayWei === 0n) return `Send ${symbol} to the relayer ${address} on ${name}.`
  const wei = max(FUNDED_DAYS * perDayWei, 2n * lowBalanceOf(load))
  const rate = perDayWei === dailyWei ? `at ${formatEther(roundUp(dailyWei))} ${symbol} a day` : 'with one feed update an hour'
  return `Send ${formatEther(roundUp(wei))} ${symbol} to the relayer ${address} on ${name}. That lasts about ${wei / perDayWei} days ${rate}.`
}

/** Proposes a daily budget for all deployments: three times the cost of an update a minute, or of what they spend if that is more. */
export const proposeBudget = (updateFee: bigint, daily = 0n): bigint => roundUp(BUDGET_HEADROOM * max(daily, 1_440n * updateFee))

/** Rounds up to the next number with two significant digits, so that the amount is easy to read and type. */
export function roundUp(wei: bigint): bigint {
  const step = 10n ** BigInt(Math.max(String(wei).length - 2, 0))
  return (wei / step + 1n) * step
}
