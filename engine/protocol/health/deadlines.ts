import type { ChainFacts, HealthFacts } from './facts'
import type { Streak } from './failing-feeds'

/** The time that a run may need from its due time to its block if it also sets up contracts, apart from the chain’s own block time. */
export const GRACE_MS = 120_000
const GRACE_BLOCKS = 10
/** A run may wait this long for workers or in the queue, and a chain trigger may lag this long. */
export const MAX_WAIT_MS = 300_000
const DEADLINE_BLOCKS = 3
/** A shorter interval counts as this one, because fetching, agreeing and signing take some seconds on any schedule. */
const MIN_INTERVAL_MS = 15_000
/** A scheduled run gets this long on a chain with fast blocks, because its sources may be slow. */
const MIN_RUN_MS = 45_000
/** The interval of a trigger that has no schedule. */
const ON_DEMAND_INTERVAL_MS = 60_000

const blocksMs = (chains: readonly ChainFacts[], blocks: number): number =>
  Math.max(0, ...chains.map(({ blockTimeMs, writeMs = 0 }) => blocks * blockTimeMs + writeMs))

export const graceMsOf = (chains: readonly ChainFacts[]): number => GRACE_MS + blocksMs(chains, GRACE_BLOCKS)

/**
 * Returns when work that became due at `dueMs` is late: after one interval and three blocks. On a schedule, the source may have
 * moved one interval before `dueMs`, so only the blocks remain. A workflow without feeds gets the grace period.
 */
export function deadlineOf(facts: HealthFacts, dueMs: number, chains = facts.chains): number {
  const { nextDue, targets } = facts
  const nextMs = nextDue(dueMs)
  const afterMs = nextMs === null ? null : nextDue(nextMs)
  const intervalMs = nextMs === null || afterMs === null ? ON_DEMAND_INTERVAL_MS : afterMs - nextMs
  const miningMs = blocksMs(chains, DEADLINE_BLOCKS)
  const withIntervalMs = Math.min(Math.max(intervalMs, MIN_INTERVAL_MS), GRACE_MS) + miningMs
  // A deployment’s starts are all staggered alike, so its readings are still one interval apart.
  const staggeredMs = (facts.lastRead?.startDelayMs ?? 0) + Math.max(miningMs, MIN_INTERVAL_MS)
  const usualMs = dueMs + (facts.trigger === 'schedule' ? Math.min(withIntervalMs, Math.max(staggeredMs, MIN_RUN_MS)) : withIntervalMs)
  return targets.every(({ feed }) => feed === null) || isSettingUp(facts, dueMs, usualMs) ? dueMs + graceMsOf(chains) : usualMs
}

/** The first run and the first write of a version or a committee may have to register a signer set, and to create feeds. */
function isSettingUp({ changedMs, handoverMs, lastRead, lastWrite, missingWrites, chains }: HealthFacts, dueMs: number, usualMs: number) {
  // Work that was already late at a handover stays late.
  const setupMs = Math.max(changedMs, handoverMs && handoverMs <= usualMs ? handoverMs : 0)
  if (!lastRead || lastRead.atMs < setupMs) return true
  if (missingWrites.length === 0) return false
  // With several chains, the last write may be that of a faster one.
  return !lastWrite || lastWrite.atMs < setupMs || (chains.length > 1 && dueMs - setupMs < GRACE_MS)
}

/** A single failure is tolerated if the schedule retries within minutes. */
export function isTolerated({ runs, sinceMs }: Streak, { trigger, nextDue }: HealthFacts, nowMs: number): boolean {
  const isRetriedSoon = runs === 1 && trigger === 'schedule' && (nextDue(sinceMs) ?? Number.POSITIVE_INFINITY) - sinceMs <= MAX_WAIT_MS
  return isRetriedSoon && nowMs - sinceMs <= MAX_WAIT_MS + GRACE_MS
}

/** Returns since when the delivery policy lets a run start. */
export const freeSinceMs = ({ awaitsFinality, lastRead, changedMs }: HealthFacts, nowMs: number): number =>
  Math.max(changedMs, awaitsFinality && lastRead ? (lastRead.endedMs ?? nowMs) : 0)
