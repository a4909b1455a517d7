import type { Hex } from 'viem'
import type { ReportBody } from './report-digest'

/** The attestation slot in which members sign a run’s outcome, including the new state’s hash, whether or not the run has a settlement. */
export const OUTCOME_SLOT = -1

/** A worker’s signature over one report digest, or over the outcome for slot −1. */
export interface Attestation {
  run: string
  worker: Hex
  slot: number
  digest: Hex
  signature: Hex
}

/** A report together with what it delivers and where. */
export interface SlotReport {
  /** settleIndex · 256 + target index, or + the report’s position among those of a pay list. */
  slot: number
  node: string
  targetIndex: number
  chain: string
  /** The anchor contract on an EVM chain, or the deployment’s account on a Substrate chain. */
  anchor: Hex
  /** The feed’s or receiver’s address. On a Substrate chain it is the collection, followed by the key of a feed’s attribute. */
  receiver: Hex
  payload: Hex
  report: ReportBody
  digest: Hex
  /**
   * Set if the receiver is a feed group: the writes that the payload combines. `node` and `targetIndex` are those of the first. `slot` may be
   * that of a feed which is not due.
   */
  feeds?: Pick<SlotReport, 'slot' | 'node' | 'targetIndex' | 'receiver' | 'payload'>[]
  /** Set if only the digest of a signed report is known. Its payload is then empty, and it can neither be sent nor signed again. */
  isLost?: true
}

/** Where a settle brick writes, resolved: the receiver is the feed’s own address for a feed. */
export interface ResolvedTarget {
  /** CAIP-2. */
  chain: string
  anchor: Hex
  receiver: Hex
  /**
   * The version of the committee’s signer set on that chain. Versions differ between chains, because sets are registered lazily on each.
   */
  setVersion: number
  /** True when the receiver is a feed, so that it is read back as the last settled value. */
  feed: boolean
  /** The feed group that writes the feed, and so receives its reports. */
  group?: Hex
  /** The gas that the group’s reports reserve for each feed, if it is less than `GAS_PER_FEED.max`. */
  gasPerFeed?: number
  /** The factor by which a delivery’s gas on this chain exceeds that on Ethereum. The default is 1. */
  deliveryMultiplier?: number
}

/** The result that every member computes from one agreed set: the reports to write, or why the run is skipped or has failed. */
export interface Outcome {
  kind: 'settle' | 'skip' | 'fail'
  /** A human-readable explanation, such as why a run is skipped: “moved 0.12 % (threshold 0.5 %). Next heartbeat in 12 min”. */
  reason: string
  /** The code and remedy of the fault that failed the tail, or that blocked some outputs of a `settle`. No signature covers them. */
  code?: string
  remedy?: string
  /** Set if the failures only keep some of several feeds from being written: the steps that write those. */
  blockedFeeds?: string[] | undefined
  reports: SlotReport[]
  /** Stateful step → its stored state. */
  state: Record<string, unknown>
  /** One more than the snapshot’s for a stateful plan, otherwise 0. */
  stateVersion: number
  stateHash: Hex
  /** Present in the second generation: the nonce of the act whose terms the run executed. */
  termsNonce?: number
  outcomeDigest: Hex
}
