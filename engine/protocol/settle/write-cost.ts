// The cost model behind every estimate that a user sees: a setup’s funding, a quote, a dry run and a backtest.

import { feedsPerReport, GAS_PER_FEED, groupDeliveryGas } from '../attest/group-call'
import {
  CHARGED_GAS_MULTIPLIER,
  defaultFeeCapOf,
  type FeedKind,
  firstBytes,
  firstGas,
  GROUP,
  LEAST_GAS_MARGIN,
  MIN_FEEDS_TO_GROUP,
  minChargedShareOf,
  settleGas,
} from './gas'
import { type Surcharges, surchargeWei, type Work } from './surcharges'

/**
 * The gas of a settlement with an empty call minus that of a feed update, by generation. In the second generation only a call needs a
 * storage write for replay protection.
 */
const CALL_OVERHEAD_GAS = { 1: -31_000, 2: 11_600 }
/** The anchor and the forwarder each keep back 1/64 of the gas that is left when they make a call (EIP-150). */
const RESERVE_FACTOR = (64 / 63) ** 2
/** A feed’s entry in a group’s report has 42 bytes. */
const ENTRY_CALLDATA_GAS = 42 * 16

/** How a chain counts gas. */
export interface Metering {
  /** The chain’s id, which selects its profile. */
  id: string | undefined
  /** The chain’s gas units per unit of Ethereum gas. The default is 1. */
  gasRatio?: number | undefined
}

/** A write to a feed, or a call to a contract. */
export interface Write extends FeedKind {
  /** The committee’s size. */
  n: number
  isFeed: boolean
  /** The gas that the report gives its receiver, including the `deliveryMultiplier`. A second-generation feed ignores it. */
  deliveryGas: number
  /** The gas that the contract used in a simulation on this chain. The contract is assumed to store at least one value. */
  callGas?: number | null | undefined
  /** The gas and calldata that an answer to a request needs beyond those of a call. */
  answer?: { gas: number; firstGas: number; bytes: number } | undefined
}

/** Returns the work of one transaction that uses `gas` on Ethereum, and needs no more as its limit. */
export const workOf = ({ gasRatio = 1 }: Metering, { gas, bytes }: Omit<Work, 'transactions'>): Work => ({
  ...{ gas: Math.ceil(gas * gasRatio), bytes },
  transactions: 1,
})

/**
 * Returns what a chain charges for each transaction of a write: creating its feed, registering a committee, its first value and each later
 * one. The anchor requires that all of `deliveryGas` is left, so a chain that charges for unused gas can charge more than a write uses.
 */
export function worksOf(metering: Metering, write: Write): Record<'feed' | 'signerSet' | 'firstValue' | 'value', Work> {
  const { n, generation, isFeed, deliveryGas, callGas, answer } = write
  const { id, gasRatio = 1 } = metering
  // A call fills a new storage slot for replay protection, which costs as much as a round of a feed with full history.
  const kind = { generation, keepsAll: generation === 2 && (!isFeed || write.keepsAll) }
  const [gas, bytes] = [firstGas(n, kind), firstBytes(n, kind)]
  const anchorGas = (settleGas(n, { generation }) + CALL_OVERHEAD_GAS[generation]) * gasRatio
  const assumedGas = (settleGas(n, kind) + (answer?.gas ?? 0)) * gasRatio
  const usedGas = !isFeed && typeof callGas === 'number' ? Math.max(anchorGas + callGas, assumedGas) : assumedGas
  // A second-generation feed needs less than twice the gas that it uses, so its unused gas is free.
  const leastLimit = isFeed && generation === 2 ? usedGas : anchorGas + deliveryGas * RESERVE_FACTOR
  const settlement = (extraGas: number): Work => ({
    gas: Math.ceil(Math.max(usedGas + extraGas, (leastLimit + extraGas) * CHARGED_GAS_MULTIPLIER * minChargedShareOf(id))),
    bytes: bytes.settlement + (answer?.bytes ?? 0),
    transactions: 1,
  })
  return {
    feed: workOf(metering, { gas: gas.feed, bytes: bytes.feed }),
    signerSet: workOf(metering, { gas: gas.signerSet, bytes: bytes.signerSet }),
    firstValue: settlement((gas.settlement + (answer?.firstGas ?? 0)) * gasRatio - assumedGas),
    value: settlement(0),
  }
}

/** A write to a number of a group’s feeds, by a committee of `n`. */
interface GroupWrite {
  n: number
  feeds: number
  keepsAll?: boolean | undefined
  deliveryMultiplier?: number | undefined
  /** The gas that is reserved for each feed. The default is right for Prague’s storage prices. */
  gasPerFeed?: number | undefined
}

/**
 * Returns the gas price above which a group’s largest report exceeds the default fee cap of a chain’s nodes, or null if they have none.
 * The cap counts a transaction’s whole gas limit.
 */
export function groupMaxGasPriceWei(
  chain: string,
  { n, feeds, deliveryMultiplier, gasPerFeed = GAS_PER_FEED.min }: GroupWrite,
): bigint | null {
  const count = Math.min(feeds, feedsPerReport(deliveryMultiplier))
  const anchorGas = settleGas(n, { generation: 2 }) + CALL_OVERHEAD_GAS[2] + count * ENTRY_CALLDATA_GAS
  const limit = (anchorGas + groupDeliveryGas(count, deliveryMultiplier, gasPerFeed) * RESERVE_FACTOR) * LEAST_GAS_MARGIN
  const capWei = defaultFeeCapOf(chain)
  return capWei === null ? null : capWei / BigInt(Math.ceil(limit))
}

/**
 * Returns what a chain charges for creating a feed group, and for its first and later reports if each writes `feeds` feeds. Creating those
 * feeds and registering the committee cost what {@link worksOf} says. More feeds than fit in one report take several transactions.
 */
export function groupWorksOf(
  metering: Metering,
  { n, feeds, keepsAll, deliveryMultiplier = 1, gasPerFeed = GAS_PER_FEED.min }: GroupWrite,
): Record<'group' | 'firstValues' | 'values', Work> {
  const size = feedsPerReport(deliveryMultiplier)
  const counts = Array.from({ length: Math.ceil(feeds / size) }, (_, at) => Math.min(size, feeds - at * size))
  const reportOf = (count: number, roundGas: number) =>
    worksOf(metering, {
      ...{ n, generation: 2, isFeed: false, deliveryGas: groupDeliveryGas(count, deliveryMultiplier, gasPerFeed) },
      callGas: (GROUP.report + count * roundGas) * (metering.gasRatio ?? 1),
      answer: { gas: 0, firstGas: 0, bytes: count * GROUP.feedBytes },
    })
  // Only the first report of all creates the forwarder.
  const forwarderGas =
    (firstGas(n, { generation: 2 }).settlement - settleGas(n, { generation: 2, keepsAll: true })) * (metering.gasRatio ?? 1)
  return {
    group: workOf(metering, { gas: GROUP.creation, bytes: GROUP.creationBytes }),
    firstValues: sumWork([
      ...counts.map((count) => reportOf(count, GROUP.newRound).value),
      { gas: Math.ceil(forwarderGas), bytes: 0, transactions: 0 },
    ]),
    values: sumWork(counts.map((count) => reportOf(count, keepsAll ? GROUP.newRound : GROUP.round).value)),
  }
}

/**
 * Whether a group can cost more gas than separate writes on a chain, however many feeds it has. That is so if the chain charges for the
 * unused part of the group’s gas limit, or if a report has room for only one feed.
 */
export const isGroupCostly = (chain: string, deliveryMultiplier?: number): boolean =>
  minChargedShareOf(chain) > 0 || feedsPerReport(deliveryMultiplier) < MIN_FEEDS_TO_GROUP

/** Adds up the work of several transactions. */
export const sumWork = (works: readonly Work[]): Work =>
  works.reduce((a, b) => ({ gas: a.gas + b.gas, bytes: a.bytes + b.bytes, transactions: a.transactions + b.transactions }), {
    gas: 0,
    bytes: 0,
    transactions: 0,
  })

/** Repeats work. `count` may be an average, such as 1.5 writes a day. */
export const repeatWork = (count: number, { gas, bytes, transactions }: Work): Work => ({
  gas: count * gas,
  bytes: count * bytes,
  transactions: count * transactions,
})

/** Divides work equally among `count` writes. The gas is rounded up. */
export const shareOfWork = (count: number, work: Work): Work => ({ ...repeatWork(1 / count, work), gas: Math.ceil(work.gas / count) })

/** Returns the total cost of `work`: its gas at `gasPriceWei`, and the chain’s surcharges. */
export const costWei = (work: Work, gasPriceWei: bigint, surcharges: Surcharges): bigint =>
  gasPriceWei * BigInt(Math.ceil(work.gas)) + surchargeWei(surcharges, work)
