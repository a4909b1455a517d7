import type { RetentionStore, Store } from '../../adapters/prisma/store'
import type { Clock, RetentionRule } from '../../interfaces'
import { MAX_KEPT_CALLS } from '../../protocol/attest/kept-call'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import { markProgress } from '../async/stuck-loops'
import type { RuntimeDeps } from '../deps'
import { MAX_KEPT_PROPOSALS } from '../member/recovery/keep'

/** Each batch touches a few hundred rows, so that a transaction waiting for one of their locks is barely delayed. */
const RUNS_PER_BATCH = 20
/** Packing and deleting plan many statements, which larger batches share. They lock only runs that nothing else uses any more. */
const OLD_RUNS_PER_BATCH = 100
const OBSERVATIONS_PER_BATCH = 300
const SIGNATURES_PER_BATCH = 300
/** A worker’s own copy of an observation is kept this long. The coordinator never requests it again for an older run. */
const KEEP_OBSERVATIONS_MS = 86_400_000
/**
 * How long a worker’s copy of its signatures is kept. Reports are valid for a day at most, and workers refuse to sign expired ones, so
 * older signatures of reports are never requested again.
 */
export const KEEP_SIGNATURES_MS = 2 * 86_400_000
/** How long usage figures are kept. The Admin page shows one month at most. */
const KEEP_USAGE_MS = 31 * 86_400_000
/** How long after its expiry a proposal’s link still says how it ended. The act of an applied run must outlive it: see `MIN_DELETE_DAYS`. */
const KEEP_PROPOSALS_MS = 7 * 86_400_000
const INTERVAL_MS = 60_000
const MIN_BATCH_DELAY_MS = 50
/** So many waiting runs are a burst, which batches must not compete with. */
const BURST_RUNS = 20
const BURST_POLL_MS = 1_000
/** Batches wait no longer than this for a burst to end, so that the database of an engine that is always busy stays bounded. */
const MAX_YIELD_MS = 300_000
/** Pruning starts only after the wall clock has run without a jump for this long. */
const STEADY_CLOCK_MS = 3_600_000
/** A larger change of the wall clock counts as a jump. Routine corrections, such as NTP’s, are smaller. */
const CLOCK_JUMP_MS = 60_000

/** Whether a retention rule keeps the details of every run that it does not delete. */
export const keepsAll = ({ days, runs }: RetentionRule): boolean => days === null && runs === null

/**
 * Packs older runs and prunes old data in small batches until stopped. `retention`, which comes from the environment, overrides the rule
 * that an admin stored.
 */
export function startPruning({ store, clock, log, retention }: Pick<RuntimeDeps, 'store' | 'clock' | 'log' | 'retention'>): PollLoop {
  const isClockSteady = watchClockJumps(clock)
  const shouldYield = watchBursts(store, clock)
  const onError = (message: string) => log(`Pruning old runs: ${message}`)
  return startPollLoop({ clock, onError, initialDelayMs: INTERVAL_MS, retryMs: INTERVAL_MS }, async ({ signal }) => {
    if (await shouldYield()) return BURST_POLL_MS
    const nowMs = clock.nowMs()
    const startMs = clock.monotonicMs()
    const pruned = isClockSteady() ? await pruneBatch(store, retention ?? (await store.retention()), nowMs, signal) : 0
    // Packing loses nothing, so it needs no steady clock. A partial batch waits for the next interval, to keep batches large.
    const isPacking = (await store.packRuns(nowMs, OLD_RUNS_PER_BATCH)) === OLD_RUNS_PER_BATCH
    // The delay grows with the duration of the batch, so pruning backs off while the database is busy.
    return pruned === 0 && !isPacking ? INTERVAL_MS : Math.max(MIN_BATCH_DELAY_MS, 3 * (clock.monotonicMs() - startMs))
  })
}

/**
 * Prunes one batch of each kind: the runs and details that the rule no longer keeps, the workers’ own copies of observations and
 * signatures, usage figures and proposals. Returns 0 if nothing was left.
 */
export async function pruneBatch(store: Store, rule: RetentionRule, nowMs: number, loop?: AbortSignal): Promise<number> {
  const deleted = rule.deleteAfterDays ? await store.deleteRuns(rule.deleteAfterDays, nowMs, OLD_RUNS_PER_BATCH) : 0
  const journalRows = await pruneJournal(store, nowMs, loop)
  const runs = keepsAll(rule) ? 0 : await store.pruneRuns(rule, nowMs, RUNS_PER_BATCH)
  if (runs < RUNS_PER_BATCH)
    await Promise.all([store.pruneUsage(nowMs - KEEP_USAGE_MS), store.pruneActProposals(nowMs - KEEP_PROPOSALS_MS)])
  return deleted + journalRows + runs
}

/** Prunes one batch of what the workers’ journal no longer needs, and returns the number of rows. */
export async function pruneJournal(store: RetentionStore, nowMs: number, loop?: AbortSignal): Promise<number> {
  const statements = [
    () => store.pruneJournalObservations(nowMs - KEEP_OBSERVATIONS_MS, OBSERVATIONS_PER_BATCH),
    () => store.pruneJournalSignatures(nowMs - KEEP_SIGNATURES_MS, SIGNATURES_PER_BATCH),
    () => store.pruneRecoveryRecords(MAX_KEPT_PROPOSALS, SIGNATURES_PER_BATCH),
    () => store.pruneKeptCalls(MAX_KEPT_CALLS, SIGNATURES_PER_BATCH),
    () => store.pruneStateMarks(nowMs - KEEP_OBSERVATIONS_MS, SIGNATURES_PER_BATCH),
  ]
  let rows = 0
  for (const prune of statements) {
    rows += await prune()
    markProgress(loop)
  }
  return rows
}

/** Returns a check that a burst of runs is waiting, and has been for less than `MAX_YIELD_MS`. */
function watchBursts(store: RetentionStore, clock: Clock): () => Promise<boolean> {
  let sinceMs: number | undefined
  return async () => {
    const isBurst = (await store.countWaitingRuns(clock.nowMs() - INTERVAL_MS, BURST_RUNS)) === BURST_RUNS
    sinceMs = isBurst ? (sinceMs ?? clock.monotonicMs()) : undefined
    return sinceMs !== undefined && clock.monotonicMs() - sinceMs < MAX_YIELD_MS
  }
}

/**
 * Returns a check that the wall clock has not jumped for `STEADY_CLOCK_MS`. Pruning by a clock that is briefly days ahead would permanently
 * delete runs that should be kept.
 */
function watchClockJumps({ nowMs, monotonicMs }: Clock): () => boolean {
  let lastOffsetMs = nowMs() - monotonicMs()
  let steadySinceMs = monotonicMs()
  return () => {
    const offsetMs = nowMs() - monotonicMs()
    if (Math.abs(offsetMs - lastOffsetMs) > CLOCK_JUMP_MS) steadySinceMs = monotonicMs()
    lastOffsetMs = offsetMs
    return monotonicMs() - steadySinceMs >= STEADY_CLOCK_MS
  }
}
