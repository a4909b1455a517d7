import type { Hex } from 'viem'
import type { RecipientProgress, Value } from '../../../bricks/kit'
import type { Agreement } from '../../protocol/agree/agreement'
import type { Attestation, ResolvedTarget } from '../../protocol/attest/attestation'
import type { toStoredOutcome } from '../../protocol/attest/stored-outcome'
import type { Committee } from '../../protocol/committee/committee'
import type { PendingWrite } from '../../protocol/delivery/pending-writes'
import type { SignedAct, SignedRelease } from '../../protocol/deploy/act'
import type { StepTrace } from '../../protocol/evaluate/evaluate'
import type { Exchange, Observation } from '../../protocol/observe/observation'
import type { DeploymentAccount } from '../../protocol/polkadot/request'
import type { NewRunEvent } from '../../protocol/record/events'
import type { RunKind, RunState } from '../../protocol/record/run-status'
import type { EffectStatus, RunStatus, SettlementStatus } from '../../protocol/record/statuses'
import type { UnwrittenFeed } from '../../protocol/record/unwritten-feed'
import type { QueuedStart } from '../../protocol/schedule/queue'

export type { EffectStatus, RunStatus, SettlementStatus } from '../../protocol/record/statuses'

/** The retention policy. A run’s details are pruned once it exceeds either limit. `null` disables a limit, so two nulls keep everything. */
export interface RetentionRule {
  /** The number of days after its end for which a run keeps its details. */
  days: number | null
  /** The number of newest runs of each deployment that keep their details. */
  runs: number | null
  /** The number of days after its end at which a run is deleted altogether. Without it, no run is deleted. */
  deleteAfterDays?: number | undefined
}

/** The database’s disk usage. Sizes are in bytes. Sizes and counts are estimates where exact figures would need a full scan. */
export interface StorageFigures {
  databaseBytes: number
  /** The size of the prunable details (observations, events and signatures), including space that pruning has freed for reuse. */
  detailBytes: number
  /** The number of rows of those details. */
  detailRows: number
  runs: number
  /** The projected growth over 30 days, at the rate of the last day. */
  monthBytes: number
  /** The number of runs and bytes that would be pruned if the queried retention rule were applied now. */
  clears: { runs: number; bytes: number }
}

/** An epoch’s seal: the block that determines its randomness, and the roster from which its committees are drawn. */
export interface EpochSeal {
  n: number
  randomness: Hex
  blockNumber: bigint
  blockHash: Hex
  /** The packed roster. Null for epochs of early releases, which sealed no roster. */
  roster: Uint8Array | null
  /** The registrars’ signatures over the roster and the randomness. Empty when `roster` is null. */
  gatekeepers: { address: Hex; signature: Hex }[]
}

/** The parameters that are fixed for a run before its first observation. */
export interface Prepared {
  committee: Committee
  /** The epoch’s randomness. It is empty (`0x`) for named operators, who are not drawn. */
  randomness: Hex
  /** The number of the block that `randomness` comes from, as a decimal string. */
  epochBlock: string
  /**
   * The contracts that each settle step writes to. Each target includes the version of the committee’s signer set on its chain’s anchor.
   */
  targets: Record<string, ResolvedTarget[]>
  /** The deployment’s account on each Substrate chain among the targets. Absent if there is none. */
  accounts?: Record<string, DeploymentAccount>
  /** The version of the state snapshot that the run starts from. Version 0 is the empty state. */
  stateVersion: number
  /** What is added to a signed state version to get its row in the database. Signed versions start again when the state is reset. */
  stateOffset?: number
  /** Set for a queued run. */
  queue?: QueuedStart
  /** The owner’s releases of held values that were in force when the run started. */
  releases?: SignedRelease[]
  /** The reports that are on their way to the feeds which bricks compare with. Every new run has the list, even if it is empty. */
  pendingWrites?: PendingWrite[]
  /** What the installation and the nodes ran on. It is stored as text, so that the run’s evidence never changes. */
  runtimes?: string
  /** A remark that is added to the run’s final reason, for example about scheduled times that were missed before it. */
  note: string
}

/** A queued run’s place: it is `waiting` behind earlier runs, is `active`, or has `passed` its turn on to the next. */
export type Turn = 'waiting' | 'active' | 'passed'

/** A webhook message that was signed for the Feed write `node`, or that a gate filtered out before it. */
export interface FeedMessage {
  node: string
  sentMs: number
  isFiltered: boolean
}

/** Accepted work that was not carried out: a whole trigger, one report or one effect. */
export interface NewOpenItem {
  kind: 'trigger' | 'call' | 'feed'
  /** The report’s slot, -1 for the trigger, or from `FIRST_EFFECT_SLOT` on for an effect. */
  slot: number
  chain?: string
  receiver?: Hex
  validUntilMs?: number
  /** Whether the owner may have the call signed again, or retry the event. */
  canRetry?: boolean
  /** A later run that lists this key in `supersedes` closes the item. */
  key?: string
  /** The code of what went wrong. Items with the same cause share a finding and an alert. */
  cause: string
  reason: string
  remedy: string
}

/** A run’s row. Times are Unix ms. */
export type RunRecord = RunFields & RunState

interface RunFields {
  id: Hex
  /** The run’s sequence number within its deployment, starting at 1. */
  number: number
  deploymentId: Hex
  version: number
  triggerKey: string
  input: Value
  dueMs: number
  epoch: number
  kind: RunKind
  /** Only displayed: no decision depends on it. */
  reason: string
  /** The scheduler’s remark, for example about missed times. `prepared.note` continues it. */
  note: string
  /** The owner’s signed act, if the run was started manually. */
  act: SignedAct | null
  /** Null for a scheduled or manual run, which is not queued. */
  turn: Turn | null
  /** Whether the run lets later runs start, although it has not ended. */
  letsNextStart: boolean
  prepared: Prepared | null
  deadlineMs: number | null
  /** The time from which an engine should claim the run, as of this read. Null if there is nothing to do for it. */
  wakeMs: number | null
  createdMs: number
  endedMs: number | null
  /** Since when the run has been waiting for its effects alone. Such a run is `settling`, has stored its state and blocks no later run. */
  retryingSinceMs: number | null
  /** When the run was pruned. Pruning removes `prepared`, the observations, the signatures and all but the final events. */
  clearedMs: number | null
}

/** The data of a run that is to be created. */
export interface NewRun {
  run: Hex
  deployment: Hex
  version: number
  triggerKey: string
  input: Value
  dueMs: number
  epoch: number
  status: RunStatus
  reason?: string
  act?: SignedAct
  atMs: number
  endedMs?: number
  /** If true, the run is not created while another run of the deployment blocks later runs. */
  exclusive: boolean
  /** Set for a queued run. An `ordered` one waits until the earlier ones have passed their turn. */
  queue?: 'ordered' | 'concurrent'
  /** For a run that has already ended. */
  openItems?: NewOpenItem[]
  /** The open item that this run signs again. It is closed, and unless it was open the run is not created. */
  retries?: { run: Hex; slot: number }
  events: NewRunEvent[]
  /** The earliest time at which an engine may claim the run. Defaults to `atMs`. */
  wakeMs?: number
  /** By how much the scheduler has staggered the run’s start. */
  startDelayMs?: number
}

/** An observation together with its hash, its recorded HTTP exchanges and its step trace. */
export interface ObservationRecord extends Observation {
  hash: Hex
  exchanges: Exchange[]
  trace: Record<string, StepTrace>
}

/** An update to one settlement. It applies only if the settlement’s status is one of `from`. */
export interface SettlementChange {
  slot: number
  from: readonly SettlementStatus[]
  status: SettlementStatus
  txHash?: Hex
  blockNumber?: string | null
  blockHash?: Hex | null
  gasUsed?: string
  gasPriceWei?: string
  delivered?: boolean | null
  superseded?: boolean
  unwritten?: UnwrittenFeed[]
  /** The new status of the settlement’s nonce, which is updated in the same transaction. */
  nonceStatus?: 'mined' | 'reverted'
}

/** One atomic change to a run, with its rows and events. It applies only if the run’s status is one of `from`. In SQL it is `run_change`. */
export interface RunChange {
  run: Hex
  from: readonly RunStatus[]
  to?: RunStatus
  /**
   * If absent, it is reset to null by a change of the status or of `endedMs`. Only such a change ends a wait for the owner, and a wait for
   * effects is set together with `retryingSinceMs`.
   */
  waitsFor?: RunState['waitsFor']
  reason?: string
  prepared?: Prepared
  /** A queued run takes the version and the epoch that are current when it starts. */
  version?: number
  epoch?: number
  /** Sends a run that took no turn to the queue. */
  turn?: 'waiting'
  /** Makes the run non-blocking, as ending or only retrying effects also does. The SQL function `advance_run` reads this key. */
  release?: true
  /** When the run’s message was sent, and the time in its reports. */
  times?: { sentMs: number; reportMs: number }
  /** Replaces the run’s open items, except those of effects, which stay until the effect succeeds. */
  openItems?: NewOpenItem[]
  /** Limits the items that `openItems` removes to that of the trigger, or to none. */
  itemScope?: 'trigger' | 'none'
  /** Closes the open items of earlier runs that have one of these keys. */
  supersedes?: string[]
  /** When the run’s message was sent. It is stored with `openItems`, and `supersedes` closes no feed’s item that was sent later. */
  itemsSentMs?: number
  deadlineMs?: number
  endedMs?: number | null
  /** If absent, it is reset to null by a change that has `endedMs`. */
  retryingSinceMs?: number
  atMs: number
  events?: NewRunEvent[]
  /**
   * The time from which an engine should claim the run again, or null for never. If absent, it is reset to null once the run has ended and
   * has no pending effects.
   */
  wakeMs?: number | null
  /**
   * The `wakeMs` that the run had when it was claimed. If another process has changed it since, the earlier of the stored value and the new
   * `wakeMs` is kept, so that no wake-up is lost.
   */
  seenWakeMs?: number | null
  observations?: (ObservationRecord & { worker: Hex })[]
  /** It is stored with the outcome that follows from it, before any member is asked to sign that. */
  agreement?: Agreement & { outcome?: ReturnType<typeof toStoredOutcome> }
  attestations?: Attestation[]
  states?: { step: string; version: number; value: Value }[]
  settlement?: SettlementChange
  /** Updates to the run’s effects (side effects such as a webhook call). If none of them is still pending, the whole change is rejected. */
  effects?: EffectChange[]
  /** Makes the failed effect of this step pending again. If it has not failed, the whole change is rejected. */
  resendEffect?: string
  /** Rejects the whole change if an effect is pending, which happens if its owner has just sent it again. */
  unlessEffectPending?: true
}

/** An update to one effect. */
export interface EffectChange {
  step: string
  status: EffectStatus
  /** The number of failed attempts. */
  tries?: number
  worker?: Hex
  /** The effect’s result, as a text for users. */
  detail?: string
  remedy?: string
  nextMs?: number
  failingSinceMs?: number
  recipients?: RecipientProgress | null
}

/** A snapshot of a deployment’s state, with the run that produced it. Version 0 is the empty state. */
export interface StateSnapshot {
  version: number
  values: Record<string, Value>
  run: Hex | null
}

/** The result of a polling trigger’s check at `dueMs`. */
export interface WakeChange {
  deployment: Hex
  version: number
  dueMs: number
  state: Value
  /** The run to start, or null if the trigger did not fire. */
  run: NewRun | null
}
