import type { Hex } from 'viem'
import type { ChainId, RunChange, SignedDelivery } from '../../interfaces'
import type { Attestation, SlotReport } from '../../protocol/attest/attestation'
import type { Committee } from '../../protocol/committee/committee'
import type { DeploymentAccount } from '../../protocol/polkadot/request'
import type { UnwrittenFeed } from '../../protocol/record/unwritten-feed'
import type { RuntimeDeps } from '../deps'
import type { LoadedRun, PreparedRun } from '../runs/load'
import type { FoundDelivery } from '../runs/results/confirm-delivery'
import type { SlotResult } from '../runs/results/slot-results'
import type { ChainWatchers } from '../tx-monitor/watch-chains'

/** What a run’s targets on one chain depend on besides the terms. */
export interface TargetPrerequisites {
  /** The version of the committee’s signer set. */
  version?: number
  account?: DeploymentAccount
}

/** Why a report was not sent, and how long to wait before the next attempt. */
export interface DeliveryAttemptFailure {
  reason: string
  waitMs: number
}

/**
 * How reports reach the chains of one family. The coordinator knows chains only through this interface. What members read from those chains
 * is the `TargetReader` in `runs/`.
 */
export interface Destination {
  /** Makes one of a run’s target chains ready for a committee, before it observes. A retryable Fault postpones the run. */
  open(deps: RuntimeDeps, loaded: LoadedRun, chain: ChainId, committee: Committee): Promise<TargetPrerequisites>
  /** Predicts the result of `open` without the chain. `isConfirmed` says that the chain has shown this result before. */
  predict?(
    deps: RuntimeDeps,
    loaded: LoadedRun,
    chain: ChainId,
    committee: Committee,
  ): Promise<TargetPrerequisites & { isConfirmed: boolean }>
  /** Starts the delivery of a run’s unsent reports on one chain. It is idempotent, and is repeated until they expire. */
  deliver(
    deps: RuntimeDeps,
    loaded: PreparedRun,
    slots: readonly SlotResult[],
    attestations: readonly Attestation[],
  ): Promise<{ hasProgressed: boolean; failures: DeliveryAttemptFailure[] }>
  /** A fast path for a run’s only report, which stores the delivery and `transition` in one write. */
  deliverImmediately?(
    deps: RuntimeDeps,
    loaded: PreparedRun,
    report: SlotReport,
    attestations: readonly Attestation[],
    transition: Omit<RunChange, 'run' | 'atMs'>,
  ): Promise<void>
  /** Looks for a delivery of a report’s run and slot in a final block, and compares it with the report. Returns null if there is none. */
  findDelivery(deps: RuntimeDeps, loaded: PreparedRun, slot: SlotResult): Promise<FoundDelivery | null>
  /** Finds the feeds that did not take their values from a report to a feed or a group, which `findDelivery` has found in the transaction `hash`. */
  findUnwritten?(deps: RuntimeDeps, loaded: PreparedRun, report: SlotReport, hash: string): Promise<UnwrittenFeed[]>
  /** Whether an undelivered call can no longer be executed. Later runs wait for that, so it may act to bring it about. */
  confirmExpiry(deps: RuntimeDeps, run: Hex, delivery: SignedDelivery): Promise<boolean>
  /** Present if the engine can find out by simulation when a reverted call is worth sending again. */
  retries?: {
    /** Whether the chain stores the reverted call, so that it can be redelivered. */
    isKept(deps: RuntimeDeps, report: SlotReport): Promise<boolean>
    wouldSucceed(deps: RuntimeDeps, loaded: PreparedRun, report: SlotReport): Promise<boolean>
  }
  /** Follows the deliveries on all chains of this family until they are final. */
  watch(deps: RuntimeDeps): ChainWatchers
}
