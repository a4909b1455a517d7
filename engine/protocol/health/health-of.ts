import type { ChainFamily } from '../../../bricks/kit/chains/chain-id'
import { intervalsAfter } from '../../workflow/compile/run-times'
import { describeLostMessages } from '../deploy/after-recovery'
import type { HealthState, LastOutcome } from '../record/statuses'
import { isTolerated } from './deadlines'
import type { ChainFacts, HealthFacts, Outstanding } from './facts'
import { describeFailingFeeds, type FailingFeed } from './failing-feeds'
import { type Delay, findDelays } from './find-delays'
import { heartbeatDueMs } from './gaps/write-gap'
import type { HeldAt } from './held-values'
import { availabilityAt, postponeWhileIdle, type WriteAvailability } from './idle-writes'
import { findOfflineOperators } from './offline-operators'
import { describeOpenItems } from './open-items'
import type { LostSource } from './sources/lost-sources'
import { THROTTLED_FOR_MS } from './throttling'
import { describeTriggerProblem } from './trigger-problem'

/** Why a deployment is failing or late. */
export type HealthCause =
  | 'engine_down'
  | 'restore_unconfirmed'
  | 'operators_offline'
  | `chain_${'removed' | 'down' | 'stalled'}`
  | 'node_behind'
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
  | Delay['cause']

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
  /** The sources that no longer count. They leave `state` as it is, because the feed may still be written. Absent if there are none. */
  lostSources?: LostSource[]
  /** The feeds that are not being updated while others are, whichever problem is reported. Absent if there are none. */
  failingFeeds?: FailingFeed[]
  /** The state without the failing feeds, whose problem hides lesser ones. Present only with `failingFeeds`. */
  otherFeedsState?: HealthState
  /** The writes whose sources have opening hours or a condition. Absent if there are none, and while the deployment is not running. */
  availability?: WriteAvailability[]
  /** Everything that is overdue, whichever problem is reported. Alerts are raised from it. */
  delays: Delay[]
  /** The feeds that may be out of date, because their write or their sources are late. Absent if there are none. */
  lateFeeds?: { node: string; chain: string }[]
}

/** How long a trigger’s error is tolerated. RPC nodes occasionally drop a request, and the next poll retries it. */
const TRIGGER_RETRY_MS = 30_000

/**
 * Decides whether a deployment is healthy. It is `late` if its sources were not read on time or a due write is not on its chain, for
 * whatever reason. It is `failing` if an error is known, which then explains the delay or announces one.
 * @example healthOf(facts, Date.now()).state // 'late'
 */
export function healthOf(facts: HealthFacts, nowMs: number): DeploymentHealth {
  const { heartbeatMs, writeDueMs } = expectedWrite(facts, nowMs)
  const { queue = null, openItems = null, heldValues = [], feedStreaks = [] } = facts
  const lastOutcome: LastOutcome = facts.failures || feedStreaks.length > 0 ? 'failed' : facts.hasSucceeded ? 'succeeded' : 'none'
  const base = {
    queue,
    openItems,
    ...(heldValues.length > 0 && { heldValues }),
    ...(facts.status === 'running' && facts.lostSources?.length ? { lostSources: facts.lostSources } : {}),
    lastOutcome,
    isUpgradeUntested: facts.isUpgradeUntested ?? false,
    lastWriteMs: facts.lastWrite?.atMs ?? null,
    heartbeatMs,
    ...(facts.writes && facts.status === 'running' && { availability: availabilityAt(facts.writes, facts.idleRuns, nowMs) }),
  }
  if (facts.status !== 'running') return { ...base, state: facts.status, problem: null, writeDueMs: null, staleSinceMs: null, delays: [] }
  const delays = findDelays(facts, writeDueMs, nowMs)
  const staleSinceMs = delays.find(({ cause }) => cause === 'write_overdue')?.sinceMs ?? null
  const lateFeeds = [...new Set(delays.flatMap(({ targets }) => targets))].flatMap(({ node, chain, feed }) =>
    feed === null ? [] : { node, chain },
  )
  const failingFeeds = feedStreaks.filter((streak) => !isTolerated(streak, facts, nowMs)).map(({ runs: _, ...feed }) => feed)
  // Open items come last, because they can stay for days and would hide a problem that is happening now.
  const urgent = findFailure(facts, nowMs) ?? findThrottling(facts, nowMs) ?? findOfflineOperators(facts, nowMs)
  const lasting = findHold(heldValues) ?? findOpenItems(facts)
  const failure = urgent ?? findFailingFeeds(failingFeeds) ?? lasting
  const problem = failure ?? firstDelay(delays)
  const state = failure ? 'failing' : problem ? 'late' : 'healthy'
  const health: DeploymentHealth = { ...base, state, problem, writeDueMs, staleSinceMs, delays, ...(lateFeeds.length > 0 && { lateFeeds }) }
  if (failingFeeds.length === 0) return health
  // An overdue write is left out, because it may be that of a failing feed. Each feed is checked against its own heartbeat.
  const otherFeedsState = urgent || lasting ? 'failing' : delays.some(({ cause }) => cause !== 'write_overdue') ? 'late' : 'healthy'
  return { ...health, failingFeeds, otherFeedsState }
}

/** A write is due only at a scheduled time, so a weekday schedule is not late on Sunday. */
function expectedWrite(facts: HealthFacts, nowMs: number) {
  const { trigger, nextDue, maxSkipMs, lastWrite, changedMs } = facts
  if (trigger !== 'schedule' || maxSkipMs === null) return { heartbeatMs: null, writeDueMs: null }
  const writtenMs = lastWrite?.atMs ?? changedMs
  const finalMs = facts.awaitsFinality && lastWrite ? (lastWrite.runEndedMs ?? nowMs) : writtenMs
  const freeMs = Math.max(finalMs, changedMs)
  const writeDueMs = heartbeatDueMs(nextDue, freeMs, writtenMs + maxSkipMs, facts.isUpperLimit)
  const [intervalMs = 0] = intervalsAfter(nextDue, Math.max(writtenMs + maxSkipMs, freeMs), 1)
  // The gap before the next write can be longer than the one after it, for example over a weekend.
  const waitMs = maxSkipMs === 0 && lastWrite && writeDueMs !== null && changedMs <= writtenMs ? writeDueMs - freeMs : 0
  const dueTimes = (facts.writes ?? []).flatMap(({ node, skipMs, isUpperLimit, availability }) => {
    const dueMs = skipMs === undefined ? null : heartbeatDueMs(nextDue, freeMs, writtenMs + skipMs, isUpperLimit)
    if (dueMs === null || !availability) return dueMs ?? []
    return postponeWhileIdle(dueMs, availability, { nextDue, lastIdleMs: facts.idleRuns?.get(node)?.atMs ?? null, nowMs })
  })
  return {
    heartbeatMs: Math.max(maxSkipMs, intervalMs, waitMs) || null,
    writeDueMs: dueTimes.length > 0 ? Math.min(...dueTimes) : writeDueMs,
  }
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
  if (facts.isOnHold) return { cause: 'restore_unconfirmed', message: 'The installation is on hold after a restore.', sinceMs: null }
  if (!isEngineUp) return { cause: 'engine_down', message: 'No engine is running, so no run starts.', sinceMs: null }
  if (facts.nodesBehind && !chains.some(({ problem }) => problem === 'down')) return { cause: 'node_behind', ...facts.nodesBehind }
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
  held
    ? {
        cause: 'value_held',
        message: `A value is held, because it is ${held.expected ? 'outside the expected range' : 'too far from the last written one'}.`,
        sinceMs: held.sinceMs,
      }
    : null

function findOpenItems({ openItems, repeatFromMs }: HealthFacts): Finding | null {
  if (!openItems) return null
  const lost = repeatFromMs ? ` ${describeLostMessages(repeatFromMs)}` : ''
  return { cause: 'open_items', message: describeOpenItems(openItems.count) + lost, sinceMs: openItems.oldestMs }
}

const firstDelay = ([delay]: readonly Delay[]): Finding | null =>
  delay ? { cause: delay.cause, message: delay.message, sinceMs: delay.sinceMs } : null
