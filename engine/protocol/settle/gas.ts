import { quorumOf } from '../committee/committee'
import type { Generation } from '../deploy/terms'
import { PROFILES, profileOf } from './profiles/table'

/** The kind of feed that an estimate is for. The default is the first generation. */
export interface FeedKind {
  generation: Generation
  keepsAll?: boolean | undefined
}

const FIRST_GENERATION: FeedKind = { generation: 1 }

// Gas and sizes measured on the contracts for a feed, by generation. `firstUpdate` also creates the deployment’s forwarder, and fills slots
// that were empty.
const MEASURED = {
  1: { update: 98_650, firstUpdate: 180_000, newFeed: 463_000, newSet: 115_000, perSetSignature: 3_000, feedBytes: 150 },
  2: { update: 57_700, firstUpdate: 177_000, newFeed: 860_000, newSet: 96_300, perSetSignature: 6_090, feedBytes: 2_630 },
}
const ONE_SIGNATURE = 5_270
/** A round in a storage slot that was empty costs this much more than one that overwrites an older round. */
const NEW_ROUND_SLOT = 17_100

/** Measured on a feed group: the gas of its creation, of a report beyond an empty call, and of each feed whose round overwrites one or is new. */
export const GROUP = {
  creation: 645_000,
  creationBytes: 1_900,
  report: 700,
  round: 16_830,
  newRound: 16_830 + NEW_ROUND_SLOT,
  feedBytes: 28,
}

/** Under Prague’s rules, a group uses less gas than separate writes from this many feeds on. */
export const MIN_FEEDS_TO_GROUP = 2

/** Gas of one settlement that updates a feed, with a committee of n. A feed of 16 rounds costs this from its 17th round on. */
export const settleGas = (n: number, { generation, keepsAll }: FeedKind = FIRST_GENERATION): number =>
  MEASURED[generation].update + ONE_SIGNATURE * quorumOf(n).q + (keepsAll ? NEW_ROUND_SLOT : 0)

/** Gas of the transactions that come before a feed’s first value, in their order: its contract, its signer set, and the value itself. */
export function firstGas(n: number, { generation }: FeedKind = FIRST_GENERATION): { feed: number; signerSet: number; settlement: number } {
  const { newFeed, newSet, perSetSignature, firstUpdate } = MEASURED[generation]
  return { feed: newFeed, signerSet: newSet + perSetSignature * quorumOf(n).q, settlement: firstUpdate + settleGas(n, { generation }) }
}

/**
 * Gas that the relayer’s balance must cover for the same transactions. The second-generation anchor gives a feed only half of the gas that
 * is left, so that settlement’s limit is up to twice what it uses.
 */
export function firstGasToCover(n: number, kind: FeedKind): ReturnType<typeof firstGas> {
  const gas = firstGas(n, kind)
  return kind.generation === 2 ? { ...gas, settlement: 2 * gas.settlement } : gas
}

/** The approximate sizes of the same transactions after compression, in bytes. An OP Stack chain charges its data fee for these. */
export function firstBytes(n: number, { generation }: FeedKind = FIRST_GENERATION): ReturnType<typeof firstGas> {
  const signatures = 65 * quorumOf(n).q
  return { feed: MEASURED[generation].feedBytes, signerSet: 90 + 40 * n + signatures, settlement: 360 + 20 * n + signatures }
}

/** The gas that Feed write gives its delivery, before the chain’s `deliveryMultiplier`. */
export const FEED_DELIVERY_GAS = 120_000
/** A delivery’s gas limit leaves this much headroom above a measurement, because a call’s cost varies with the contract’s state. */
export const GAS_HEADROOM = 1.2
/**
 * The multipliers to choose from. The steps are coarse because most chains do not charge for unused gas, and because a feed’s first write
 * fills two storage slots instead of one.
 */
export const DELIVERY_MULTIPLIERS: readonly number[] = [1, 4, 16, 64, 256, 1_024, 4_096, 16_384]

/**
 * Returns the smallest `deliveryMultiplier` that gives a feed’s write `gasNeeded` plus headroom, or undefined if none does.
 * @example feedMultiplierFor(130_000) // 4
 */
export const feedMultiplierFor = (gasNeeded: number): number | undefined =>
  DELIVERY_MULTIPLIERS.find((multiplier) => multiplier * FEED_DELIVERY_GAS >= gasNeeded * GAS_HEADROOM)

/** Returns the share of a gas limit that a chain charges even if it is not used. It is 0 on most chains. */
export const minChargedShareOf = (id: string | undefined): number => profileOf(id)?.minChargedShare.value ?? 0

/**
 * The highest `estimateMultiplier` on a chain that charges for unused gas. A small margin suffices, because a call’s estimate already has
 * all the gas that its receiver may use, and a feed’s write never costs more after an earlier write than before it.
 */
export const CHARGED_GAS_MULTIPLIER = 1.05

/** Returns the `estimateMultiplier` in effect on a chain, given the one in its settings. */
export const estimateMultiplierOn = (id: string, configured: number): number =>
  minChargedShareOf(id) > 0 ? Math.min(configured, CHARGED_GAS_MULTIPLIER) : configured

/** The margin above a gas estimate that is kept even under a node’s fee cap. */
export const LEAST_GAS_MARGIN = 1.05

/** Returns the fee cap that a chain’s nodes have by default, or null if they have none. Without a profile it is Geth’s: one coin. */
export const defaultFeeCapOf = (id: string): bigint | null => (profileOf(id) ?? PROFILES.ethereum).feeCapWei.value

/** A transaction’s gas cap (EIP-7825). Where a higher limit is accepted, the excess pays for storage only (EIP-8037). */
export const MAX_TRANSACTION_GAS = 2 ** 24

/**
 * Returns a transaction’s gas limit: its estimate times the chain’s `estimateMultiplier`. The margin never takes the limit beyond the cap,
 * where nodes would reject the transaction. An estimate beyond the cap shows that the chain has no such cap.
 * @example gasLimitFor(15_000_000n, 1.25) // 16_777_216n
 */
export function gasLimitFor(estimate: bigint, estimateMultiplier: number): bigint {
  const cap = BigInt(MAX_TRANSACTION_GAS)
  const limit = (estimate * BigInt(Math.round(estimateMultiplier * 1_000)) + 999n) / 1_000n
  return estimate <= cap && limit > cap ? cap : limit
}
