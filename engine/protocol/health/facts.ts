import type { Hex } from 'viem'
import type { ChainFamily } from '../../../bricks/kit/chains/chain-id'
import type { DeploymentStatus } from '../record/statuses'
import type { FeedStreak, Streak } from './failing-feeds'
import type { Failover } from './failover'
import type { Problem } from './findings/finding'
import type { HeldAt } from './held-values'
import type { IdleRun, PlannedWrite } from './idle-writes'
import type { MissingWrite, WriteTarget } from './missing-writes'
import type { RestoreRecord } from './restore'
import type { LostSource } from './sources/lost-sources'

/** A chain that a deployment writes to, or that triggers it. */
export interface ChainFacts {
  id: string
  /** The default is `evm`. */
  family?: ChainFamily
  name: string
  blockTimeMs: number
  /** What a write needs beyond the usual grace period. */
  writeMs?: number
  finalityTimeoutMs: number
  /** A problem that is known to affect this deployment now. */
  problem: 'removed' | 'down' | 'stalled' | 'relayer_unfunded' | 'account_not_open' | 'budget_spent' | null
}

/** A chain whose nodes respond, but whose last block is `block`, of `sinceMs`. */
export type Stall = { chain: string; name: string; block: number; sinceMs: number }

/** The oldest of a deployment’s active runs in one phase. */
export interface OpenRun {
  runId: Hex
  createdMs: number
  /**
   * `agreeing`: before the agreement. `settling`: until its transactions are mined. `finality`: until they are final. `retrying`: only a
   * message or an upload is left, which has failed and waits for a retry.
   */
  phase: 'agreeing' | 'settling' | 'finality' | 'retrying'
  /** When the run was created or left the queue, or, from `settling` on, when it reached agreement. */
  sinceMs: number
}

/** A deployment’s queued triggers, or its open items. */
export interface Outstanding {
  /** At least 1, and at most `MAX_COUNTED`. */
  count: number
  /** When the oldest one was queued or opened. */
  oldestMs: number
}

/** The open items that have one cause. */
interface ItemsOfCause extends Outstanding {
  cause: string
}

/** The recorded activity of a deployment. Times are Unix ms. */
export interface ActivityFacts {
  status: DeploymentStatus
  /** When the deployment was last deployed, upgraded, paused or resumed. */
  changedMs: number
  /** The last write that its receiver accepted: when it was mined, and when its run ended. */
  lastWrite: { atMs: number; runEndedMs: number | null } | null
  /** The newest run that has read its sources and signed a result. `hasTurn` is true while the queue waits for it. */
  lastRead: { atMs: number; endedMs: number | null; hasTurn: boolean; startDelayMs?: number } | null
  missingWrites: readonly MissingWrite[]
  /** When the newest committee was given a signer set, which must be registered before its first write. */
  handoverMs?: number | null
  /** Whether a run has delivered a write, has settled, or has agreed that nothing needs doing. */
  hasSucceeded: boolean
  /** Whether the deployment was upgraded, and no run of its newest version has succeeded yet. */
  isUpgradeUntested?: boolean
  /** The current streak of failed runs, of any length. A run that only left out some of several feeds does not count. */
  failures: Streak | null
  /** The active runs, except those that are still in the queue. */
  openRuns: readonly OpenRun[]
  openItems?: readonly ItemsOfCause[]
  /** From when senders must repeat their messages, while the open item that says so is open. */
  repeatFromMs?: number | null
  lostSources?: LostSource[]
  /** The problems that checks have found. */
  checked?: readonly Problem[] | undefined
  /** Since when a message or an upload has been failing. */
  retryingSinceMs?: number | null
  /** The earliest due time for which the scheduler has not started a run yet. */
  nextDueMs: number | null
  /** When a polling trigger or a chain trigger last completed a check. */
  checkedMs: number | null
  /** Since when the requests of a chain trigger have been failing. */
  triggerErrorSinceMs: number | null
  /** The code of that failure. */
  triggerErrorCode?: string | null
  /** The newest valid webhook message that was rejected for a rate limit, a full backlog or a full queue. */
  lastThrottled?: { code: string; atMs: number } | null
}

/** What cards and alerts need. It changes the texts, the folding and the alert times of findings, but never which findings there are. */
export interface HealthDetails {
  id: Hex
  triggerError: { message: string; remedy: string } | null
  /** The last error of the message or upload that has been retried for the longest time. */
  retrying: { detail: string; remedy: string } | null
  /** What the first run in the queue waits for. Empty if it only waits for an earlier run, or if nothing is queued. */
  queueReason: string
  /** For each cause, the open item of the earliest run. */
  firstOpenItems: readonly { cause: string; runNumber: number; reason: string }[]
  /** The newest run that has ended. */
  lastRun: { id: Hex; reason: string } | null
  failing: { runs: number; code: string; reason: string; remedy: string; failedMs: number | null; lastRunId: Hex } | null
  /** The steps whose feeds the last run left out, and its reason. */
  failingFeeds: { nodes: string[]; reason: string; remedy: string } | null
  /** How many consecutive failed runs raise an alert, or null for the default. */
  alertAfter: number | null
  /** The start of the fault whose open alert has `SECOND_SUBJECT`. */
  secondFaultSinceMs?: number | null | undefined
  /** The same for the alert with the empty subject. */
  firstFaultSinceMs?: number | null | undefined
  /** The texts and the fix for the failed runs, if their traces show the cause. */
  explained?: Partial<Problem> | undefined
  delayedRuns?: readonly { id: Hex; number: number; status: string; reason: string }[]
}

/** Everything that decides a deployment’s health. */
export interface HealthFacts extends ActivityFacts {
  isEngineUp: boolean
  /** Whether the installation is a restored copy on hold. */
  isOnHold?: boolean
  restore?: RestoreRecord | null
  /** The undismissed failovers of the database that were noticed after the deployment was created. */
  failovers?: readonly Failover[]
  details?: HealthDetails | undefined
  /** The chain of its trigger, the chains that its runs read, and the stalls of all chains that it uses. */
  watchedChain?: string | undefined
  readChains?: readonly string[]
  stalls?: readonly Stall[]
  /** The named operators, with their nodes’ last poll. Absent for simulated workers. */
  operators?: readonly { seenMs: number | null; isBanned: boolean }[] | undefined
  /** Present while the deployment cannot read a chain, because its RPC nodes are behind. */
  nodesBehind?: { message: string; sinceMs: number; chain?: string } | undefined
  targets: readonly WriteTarget[]
  /** Whether the delivery policy lets no run start until the previous one’s write is final. */
  awaitsFinality: boolean
  /** The messages and chain events whose runs have not started. */
  queue?: Outstanding | null
  heldValues?: HeldAt[]
  feedStreaks?: readonly FeedStreak[]
  chains: readonly ChainFacts[]
  /**
   * `poll`: a check on a schedule decides whether a run starts. `chain`: events, thresholds or blocks start runs. `missing`: this
   * installation does not have the trigger’s brick.
   */
  trigger: 'schedule' | 'poll' | 'chain' | 'on_demand' | 'missing'
  /** Returns the trigger’s first due time after `afterMs`, or null if there is none. */
  nextDue(afterMs: number): number | null
  /** See `maxSkipMsOf`. */
  maxSkipMs: number | null
  /** See `isMaxSkipUpperLimit`. */
  isUpperLimit?: boolean
  /** Set if some sources have opening hours or a condition. */
  writes?: readonly PlannedWrite[] | undefined
  idleRuns?: ReadonlyMap<string, IdleRun> | undefined
}
