import type { RetentionStore } from '../../adapters/prisma/store'
import type { Clock, RetentionRule } from '../../interfaces'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import type { RuntimeDeps } from '../deps'
import { MAX_KEPT_PROPOSALS } from '../member/recovery/keep'

/** Each batch touches a few hundred rows, so that a transaction waiting for one of their locks is barely delayed. */
const RUNS_PER_BATCH = 20
const OBSERVATIONS_PER_BATCH = 300
const SIGNATURES_PER_BATCH = 300
/** A worker’s own copy of an observation is kept this long. The coordinator never requests it again for an older run. */
const KEEP_OBSERVATIONS_MS = 86_400_000
/**
 * How long a worker’s copy of its signatures is kept. Reports are valid for a day at most, and workers refuse to sign expired ones, so
 * older signatures are never requested again.
 */
const KEEP_SIGNATURES_MS = 2 * 86_400_000
/** How long usage figures are kept. The Admin page shows one month at most. */
const KEEP_USAGE_MS = 31 * 86_400_000
const INTERVAL_MS = 60_000
const MIN_BATCH_DELAY_MS = 50
/** Pruning starts only after the wall clock has run without a jump for this long. */
const STEADY_CLOCK_MS = 3_600_000
/** A larger change of the wall clock counts as a jump. Routine corrections, such as NTP’s, are smaller. */
const CLOCK_JUMP_MS = 60_000

/** Whether a retention rule keeps every run. */
export const keepsAll = ({ days, runs }: RetentionRule): boolean => days === null && runs === null

/**
 * Prunes old data in small batches until stopped: the details of runs that the retention rule no longer keeps, the workers’ own copies of
 * observations and signatures, and usage figures. `retention`, which comes from the environment, overrides the rule that an admin stored.
 */
export function startPruning({ store, clock, log, retention }: Pick<RuntimeDeps, 'store' | 'clock' | 'log' | 'retention'>): PollLoop {
  const isClockSteady = watchClockJumps(clock)
  const onError = (message: string) => log(`Pruning old runs: ${message}`)
  return startPollLoop({ clock, onError, initialDelayMs: INTERVAL_MS, retryMs: INTERVAL_MS }, async () => {
    if (!isClockSteady()) return INTERVAL_MS
    const rule = retention ?? (await store.retention())
    const nowMs = clock.nowMs()
    const startMs = clock.monotonicMs()
    const journalRows = await pruneJournal(store, nowMs)
    const runs = keepsAll(rule) ? 0 : await store.pruneRuns(rule, nowMs, RUNS_PER_BATCH)
    if (runs < RUNS_PER_BATCH) await store.pruneUsage(nowMs - KEEP_USAGE_MS)
    // The delay grows with the duration of the batch, so pruning backs off while the database is busy.
    return journalRows + runs === 0 ? INTERVAL_MS : Math.max(MIN_BATCH_DELAY_MS, 3 * (clock.monotonicMs() - startMs))
  })
}

/** Prunes one batch of what the workers’ journal no longer needs, and returns the number of rows. */
export async function pruneJournal(store: RetentionStore, nowMs: number): Promise<number> {
  const observations = await store.pruneJournalObservations(nowMs - KEEP_OBSERVATIONS_MS, OBSERVATIONS_PER_BATCH)
  const signatures = await store.pruneJournalSignatures(nowMs - KEEP_SIGNATURES_MS, SIGNATURES_PER_BATCH)
  const records = await store.pruneRecoveryRecords(MAX_KEPT_PROPOSALS, SIGNATURES_PER_BATCH)
  return observations + signatures + records + (await store.pruneStateMarks(nowMs - KEEP_OBSERVATIONS_MS, SIGNATURES_PER_BATCH))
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
