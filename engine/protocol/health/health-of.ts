import type { ChainFamily } from '../../../bricks/kit/chains/chain-id'
import type { HealthState, LastOutcome } from '../record/statuses'
import type { ChainFacts, HealthFacts, Outstanding } from './facts'
import { describeFailingFeeds, type FailingFeed, type Streak } from './failing-feeds'
import type { HeldAt } from './held-values'
import { describeOpenItems } from './open-items'
import { THROTTLED_FOR_MS } from './throttling'
import { describeTriggerProblem } from './trigger-problem'

/** Why a deployment is failing or late. */
export type HealthCause =
  | 'engine_down'
  | `chain_${'removed' | 'down' | 'stalled'}`
  | 'relayer_unfunded'
  | 'account_not_open'
  | 'budget_spent'
  | 'trigger_missing'
  | 'trigger_failing'
  | 'runs_failing'
  | 'backlog_full'
  | 'queue_full'
  | 'messages_throttled'
  | 'feeds_failing'
  | 'value_held'
  | 'open_items'
  | 'run_stuck'
  | 'queue_delayed'
  | 'run_overdue'
  | 'trigger_behind'
  | 'write_overdue'

interface Finding {
  cause: HealthCause
  /** One sentence. It never quotes a source, a contract or a node, so anyone who may see the deployment may read it. */
  message: string
  /** When the problem began, or null if that is not recorded. */
  sinceMs: number | null
}

/** The health of a deployment. Times are Unix ms. */
export interface DeploymentHealth {
  state: HealthState
  problem: Finding | null
  lastOutcome: LastOutcome
  /** True from an upgrade until the new version’s first success. A successful `lastOutcome` is an earlier version’s meanwhile. */
  isUpgradeUntested: boolean
  lastWriteMs: number | null
  /** The expected time between two writes, or null if the deployment promises none. */
  heartbeatMs: number | null
  /** When the next write is due at the latest, or null if none is promised. A pause in the schedule puts it after the heartbeat. */
  writeDueMs: number | null
  /** Since when a write is overdue, whichever problem is reported. Null while the last write is recent enough. */
  staleSinceMs: number | null
  /** The queued triggers and the open items, whichever problem is reported, and also while the deployment is not running. */
  queue: Outstanding | null
  openItems: Outstanding | null
  /** The values that bricks hold, whichever problem is reported. Absent if there are none. */
  heldValues?: HeldAt[]
  /** The feeds that are not being updated while others are, whichever problem is reported. Absent if there are none. */
  failingFeeds?: FailingFeed[]
  /** The state without the failing feeds, whose problem hides lesser ones. Present only with `failingFeeds`. */
  otherFeedsState?: HealthState
}

/** The time that a run may need from its due time to its block, apart from the chain’s own block time. */
const GRACE_MS = 120_000
const GRACE_BLOCKS = 10
/** A run may wait this long for workers or in the queue, and a chain trigger may lag this long. */
const MAX_WAIT_MS = 300_000
/** How long a trigger’s error is tolerated. RPC nodes occasionally drop a request, and the next poll retries it. */
const TRIGGER_RETRY_MS = 30_000

/**
 * Decides whether a deployment is healthy. `failing` means that something is known to be broken; `late` means that something is overdue
 * without a known error.
 * @example healthOf(facts, Date.now()).state // 'late'
 */
export function healthOf(facts: HealthFacts, nowMs: number): DeploymentHealth {
  const graceMs = GRACE_MS + Math.max(0, ...facts.chains.map(({ blockTimeMs, writeMs = 0 }) => GRACE_BLOCKS * blockTimeMs + writeMs))
  const { heartbeatMs, writeDueMs } = expectedWrite(facts, nowMs)
  const { queue = null, openItems = null, heldValues = [], feedStreaks = [] } = facts
  const lastOutcome: LastOutcome = facts.failures || feedStreaks.length > 0 ? 'failed' : facts.hasSucceeded ? 'succeeded' : 'none'
  const base = {
    queue,
    openItems,
    ...(heldValues.length > 0 && { heldValues }),
    lastOutcome,
    isUpgradeUntested: facts.isUpgradeUntested ?? false,
    lastWriteMs: facts.lastWrite?.atMs ?? null,
    heartbeatMs,
  }
  if (facts.status !== 'running') return { ...base, state: facts.status, problem: null, writeDueMs: null, staleSinceMs: null }
  const staleSinceMs = writeDueMs !== null && nowMs > writeDueMs + graceMs ? writeDueMs : null
  const failingFeeds = feedStreaks.filter((streak) => !isTolerated(streak, facts, nowMs)).map(({ runs: _, ...feed }) => feed)
  // Open items come last, because they can stay for days and would hide a problem that is happening now.
  const urgent = findFailure(facts, nowMs) ?? findThrottling(facts, nowMs)
  const lasting = findHold(heldValues) ?? findOpenItems(facts)
  const failure = urgent ?? findFailingFeeds(failingFeeds) ?? lasting
  const problem = failure ?? findDelay(facts, staleSinceMs, graceMs, nowMs)
  const state = failure ? 'failing' : problem ? 'late' : 'healthy'
  const health: DeploymentHealth = { ...base, state, problem, writeDueMs, staleSinceMs }
  if (failingFeeds.length === 0) return health
  // An overdue write is left out, because it may be that of a failing feed. Each feed is checked against its own heartbeat.
  const otherFeedsState = urgent || lasting ? 'failing' : findDelay(facts, null, graceMs, nowMs) ? 'late' : 'healthy'
  return { ...health, failingFeeds, otherFeedsState }
}

/** A write is due at the schedule’s first time after the heartbeat has expired, so a weekday schedule is not late on Sunday. */
function expectedWrite({ trigger, nextDue, maxSkipMs, lastWrite, changedMs }: HealthFacts, nowMs: number) {
  if (trigger !== 'schedule' || maxSkipMs === null) return { heartbeatMs: null, writeDueMs: null }
  const writtenMs = lastWrite?.atMs ?? changedMs
  // A stateful workflow starts no run until the previous one has ended, which takes as long as the chain’s finality.
  const freeMs = lastWrite ? (lastWrite.runEndedMs ?? nowMs) : changedMs
  const writeDueMs = nextDue(Math.max(writtenMs + maxSkipMs, freeMs, changedMs))
  const afterMs = writeDueMs === null ? null : nextDue(writeDueMs)
  const intervalMs = writeDueMs === null || afterMs === null ? 0 : afterMs - writeDueMs
  // The gap before the next write can be longer than the one after it, for example over a weekend.
  const waitMs = maxSkipMs === 0 && lastWrite && writeDueMs !== null && changedMs <= writtenMs ? writeDueMs - freeMs : 0
  return { heartbeatMs: Math.max(maxSkipMs, intervalMs, waitMs) || null, writeDueMs }
}

const FAMILY_TERMS = { evm: { advances: 'shows', fees: 'gas' }, substrate: { advances: 'finalizes', fees: 'fees' } } satisfies Record<
  ChainFamily,
  object
>
type Describe = (chain: string, words: (typeof FAMILY_TERMS)[ChainFamily]) => string

const CHAIN_FAILURES: Record<NonNullable<ChainFacts['problem']>, { cause: HealthCause; describe: Describe }> = {
  removed: { cause: 'chain_removed', describe: (chain) => `The chain ${chain} is not set up in this installation.` },
  down: { cause: 'chain_down', describe: (chain) => `${chain} does not respond.` },
  stalled: { cause: 'chain_stalled', describe: (chain, { advances }) => `${chain} ${advances} no new blocks.` },
  relayer_unfunded: { cause: 'relayer_unfunded', describe: (chain, { fees }) => `The relayer has no funds for ${fees} on ${chain}.` },
  account_not_open: { cause: 'account_not_open', describe: (chain) => `The deployment’s account on ${chain} cannot be opened.` },
  budget_spent: { cause: 'budget_spent', describe: (chain) => `Today’s gas budget on ${chain} is used up.` },
}

function findFailure(facts: HealthFacts, nowMs: number): Finding | null {
  const { isEngineUp, chains, triggerErrorSinceMs, triggerErrorCode, failures, trigger } = facts
  if (!isEngineUp) return { cause: 'engine_down', message: 'No engine is running, so no run starts.', sinceMs: null }
  for (const { name, problem, family = 'evm' } of chains)
    if (problem)
      return { cause: CHAIN_FAILURES[problem].cause, message: CHAIN_FAILURES[problem].describe(name, FAMILY_TERMS[family]), sinceMs: null }
  if (trigger === 'missing')
    return { cause: 'trigger_missing', message: 'This installation does not have the trigger’s brick, so no run starts.', sinceMs: null }
  if (triggerErrorSinceMs !== null && nowMs - triggerErrorSinceMs > TRIGGER_RETRY_MS)
    return { cause: 'trigger_failing', message: describeTriggerProblem(triggerErrorCode).text, sinceMs: triggerErrorSinceMs }
  if (!failures || isTolerated(failures, facts, nowMs)) return null
  const { runs, sinceMs } = failures
  return { cause: 'runs_failing', message: `The last ${runs === 1 ? 'run' : `${runs} runs`} did not succeed.`, sinceMs }
}

/** A single failure is tolerated if the schedule retries within minutes. */
function isTolerated({ runs, sinceMs }: Streak, { trigger, nextDue }: HealthFacts, nowMs: number): boolean {
  const isRetriedSoon = runs === 1 && trigger === 'schedule' && (nextDue(sinceMs) ?? Number.POSITIVE_INFINITY) - sinceMs <= MAX_WAIT_MS
  return isRetriedSoon && nowMs - sinceMs <= MAX_WAIT_MS + GRACE_MS
}

const findFailingFeeds = ([first, ...others]: readonly FailingFeed[]): Finding | null =>
  first ? { cause: 'feeds_failing', message: describeFailingFeeds(first, others.length), sinceMs: first.sinceMs } : null

function findThrottling({ lastThrottled }: HealthFacts, nowMs: number): Finding | null {
  if (!lastThrottled || Math.abs(nowMs - lastThrottled.atMs) > THROTTLED_FOR_MS) return null
  if (lastThrottled.code === 'queue_full')
    return { cause: 'queue_full', message: 'Webhook messages are being rejected, because the deployment’s queue is full.', sinceMs: null }
  return lastThrottled.code === 'backlog_full'
    ? { cause: 'backlog_full', message: 'Webhook messages are being rejected, because too many runs are waiting.', sinceMs: null }
    : { cause: 'messages_throttled', message: 'Webhook messages are being rejected, because they exceed a rate limit.', sinceMs: null }
}

/** The message has no figures, because a status page shows it, and a value that was not written is private. */
const findHold = ([held]: readonly HeldAt[]): Finding | null =>
  held ? { cause: 'value_held', message: 'A value is held, because it is too far from the last written one.', sinceMs: held.sinceMs } : null

const findOpenItems = ({ openItems }: HealthFacts): Finding | null =>
  openItems ? { cause: 'open_items', message: describeOpenItems(openItems.count), sinceMs: openItems.oldestMs } : null

const STUCK_MESSAGES = {
  agreeing: 'A run is still waiting for its workers.',
  settling: 'A run is stuck in settling.',
  finality: 'A run’s transaction is mined, but its block does not become final.',
  retrying: 'A message or an upload has failed and is being retried.',
}

function findDelay(facts: HealthFacts, staleSinceMs: number | null, graceMs: number, nowMs: number): Finding | null {
  const { openRuns, queue, nextDueMs, chains } = facts
  const finalityMs = Math.max(0, ...chains.map(({ finalityTimeoutMs }) => finalityTimeoutMs))
  const limitsMs = { agreeing: MAX_WAIT_MS, settling: graceMs, finality: graceMs + finalityMs, retrying: graceMs }
  const stuck = openRuns.find(({ phase, sinceMs }) => nowMs - sinceMs > limitsMs[phase])
  if (stuck) return { cause: 'run_stuck', message: STUCK_MESSAGES[stuck.phase], sinceMs: stuck.sinceMs }
  if (queue && nowMs - queue.oldestMs > MAX_WAIT_MS)
    return { cause: 'queue_delayed', message: 'A message or event has been queued for more than five minutes.', sinceMs: queue.oldestMs }
  if (nextDueMs !== null && nowMs - nextDueMs > GRACE_MS)
    return { cause: 'run_overdue', message: 'A scheduled run has not started.', sinceMs: nextDueMs }
  const checkedMs = Math.max(facts.checkedMs ?? 0, facts.changedMs)
  if (isTriggerBehind(facts, checkedMs, nowMs))
    return { cause: 'trigger_behind', message: 'The trigger’s checks have stopped or fallen behind.', sinceMs: checkedMs }
  return staleSinceMs === null ? null : { cause: 'write_overdue', message: 'The next write is overdue.', sinceMs: staleSinceMs }
}

function isTriggerBehind({ trigger, nextDue }: HealthFacts, checkedMs: number, nowMs: number): boolean {
  if (trigger === 'chain') return nowMs - checkedMs > MAX_WAIT_MS
  if (trigger !== 'poll') return false
  // One failed check is tolerated, because the next one is its retry.
  const missedMs = nextDue(checkedMs)
  const retryMs = missedMs === null ? null : nextDue(missedMs)
  return retryMs !== null && nowMs - retryMs > GRACE_MS
}
