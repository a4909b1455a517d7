// This file is where runs are claimed: `startRunQueue` takes due runs from the queue in the database and executes them with `driveRun`.

import { setMaxListeners } from 'node:events'
import { backoffDelayMs, Fault } from '../../../bricks/kit'
import type { Claims } from '../../adapters/prisma/store'
import type { RunRecord } from '../../interfaces'
import { quorumOfTerms } from '../../protocol/deploy/terms'
import { createPause } from '../async/pause'
import { watchLoop } from '../async/stuck-loops'
import type { RuntimeDeps } from '../deps'
import { ACTIVE_STATUSES, endRun } from '../runs/finish'
import { loadVersion } from '../runs/load'
import { driveRun } from './drive'
import { recordEngineWork } from './result-wait'

/** The maximum number of runs that this process works on concurrently. */
const MAX_CONCURRENT_RUNS = 96
/**
 * The most runs claimed in one poll, since their load only shows once they have started. It is also the concurrency limit while outgoing
 * requests are queued at a host’s rate limit.
 */
const CLAIM_BATCH_SIZE = 16
const BATCHING_THRESHOLD = 4
const MIN_POLL_GAP_MS = 80
/** A run that is still active after this long is waiting on I/O, so it stops counting against `MAX_CONCURRENT_RUNS`. */
const RELEASE_SLOT_AFTER_MS = 1_000
/**
 * Replaces `RELEASE_SLOT_AFTER_MS` while this process is overloaded. A slow run is then waiting for the process itself rather than for I/O,
 * and starting more runs would only make data sources seem slow.
 */
const RELEASE_SLOT_WHEN_OVERLOADED_MS = 15_000
/** The maximum number of runs claimed by this process, including those that have released their slot. */
const MAX_CLAIMED_RUNS = 400
/** The poll interval. Polling finds the runs that come without a notification: postponed ones, and those of a crashed process. */
const POLL_INTERVAL_MS = 850
const INITIAL_BACKOFF_MS = 200
/** Once the retry backoff exceeds this, the run is released so that another engine can claim it. */
const MAX_BACKOFF_MS = 3_000
const REQUEUE_DELAY_MS = 2_000

/** A handle to the loop that claims and executes runs. */
export interface RunQueue {
  /** Polls for runs immediately. */
  kick(): void
  /** Whether this process is working on a run. */
  hasRuns(): boolean
  /** Stops claiming runs, and resolves when the active ones have finished. */
  stop(): Promise<void>
}

/**
 * Starts the loop that claims due runs from the queue that all engines share (`claims.take`) and executes each with `driveRun`. It claims only
 * as many as this process has capacity for.
 */
export function startRunQueue(deps: RuntimeDeps, claims: Claims): RunQueue {
  const { clock } = deps
  const stopping = new AbortController()
  // Each claimed run may be waiting to retry, and the loop's own pause and watch listen too.
  setMaxListeners(MAX_CLAIMED_RUNS + 2, stopping.signal)
  watchLoop(clock, stopping.signal, (message) => deps.log(`Polling for runs: ${message}`))
  const activeRuns = new Set<Promise<void>>()
  let usedSlots = 0
  const pause = createPause(clock, stopping.signal)

  async function execute(run: RunRecord) {
    usedSlots++
    let holdsSlot = true
    const releaseSlot = () => {
      if (!holdsSlot) return
      holdsSlot = false
      usedSlots--
      // Wake the poll loop only when a whole batch of slots is free, so that one query claims several runs.
      if (usedSlots <= MAX_CONCURRENT_RUNS - CLAIM_BATCH_SIZE) pause.end()
    }
    const beganMs = clock.monotonicMs()
    const finished = new AbortController()
    const releaseSlotIfSlow = async () => {
      while (holdsSlot) {
        await clock.sleep(RELEASE_SLOT_AFTER_MS, { signal: finished.signal })
        if (finished.signal.aborted) return
        if (!deps.overload?.() || clock.monotonicMs() - beganMs > RELEASE_SLOT_WHEN_OVERLOADED_MS) releaseSlot()
      }
    }
    void releaseSlotIfSlow()
    await driveWithRetry(run)
    finished.abort('driven')
    const members = await loadVersion(deps, run.deploymentId, run.version).then(
      ({ terms }) => quorumOfTerms(terms).n,
      () => 1,
    )
    claims.leave(run.id, { deployment: run.deploymentId, workerMs: members * (clock.monotonicMs() - beganMs) })
    releaseSlot()
  }

  /** Executes a run, and retries errors with exponential backoff. Each retry resumes from the run’s stored state. */
  async function driveWithRetry(first: RunRecord) {
    let run: RunRecord | null = first
    for (let retries = 0; run; retries++) {
      const delayMs = backoffDelayMs(retries, INITIAL_BACKOFF_MS)
      try {
        return await driveRun(deps, run)
      } catch (error) {
        const fault = Fault.from(error)
        if (!fault.retry || retries === 0) deps.log(`Run ${first.id}: ${fault.message}`, { run: first.id, deployment: first.deploymentId })
        if (fault.code === 'database_refused' && !fault.retry) return failUnstorable(run)
        // The problem may be specific to this process, so let another engine try.
        if (delayMs > MAX_BACKOFF_MS) return requeue(run)
      }
      await clock.sleep(delayMs, { signal: stopping.signal })
      if (stopping.signal.aborted) return
      run = await deps.store.run(first.id).catch(() => run)
    }
  }

  /** Fails a run whose data the database rejects, since a retry would be rejected too. */
  async function failUnstorable(run: RunRecord) {
    const why = {
      reason: 'The result of this run cannot be stored. The engine’s log has the details.',
      code: 'run_unstorable',
      remedy: 'Check its sources’ responses. If they are plain text, report this with the log.',
    }
    const isEnded = await endRun(deps, run, 'failed', why, { from: ACTIVE_STATUSES }).catch(() => false)
    if (!isEnded) await requeue(run)
  }

  /** Postpones a run briefly, after which any engine may claim it. */
  async function requeue({ id, status }: RunRecord) {
    const nowMs = clock.nowMs()
    // If this write fails too, the run still becomes claimable when its claim is released.
    await deps.store.advance({ run: id, from: [status], wakeMs: nowMs + REQUEUE_DELAY_MS, atMs: nowMs }).catch(() => false)
  }

  async function claimLoop() {
    let polledMs = 0
    let claimedMs = 0
    while (!stopping.signal.aborted) {
      // Under load, wait a moment so that runs announced in the meantime are claimed in one batch.
      const waitMs = usedSlots >= BATCHING_THRESHOLD ? polledMs + MIN_POLL_GAP_MS - clock.monotonicMs() : 0
      if (waitMs > 0) await clock.sleep(waitMs, { loop: stopping.signal })
      polledMs = clock.monotonicMs()
      const freeSlots = (deps.overload?.() === 'turns' ? CLAIM_BATCH_SIZE : MAX_CONCURRENT_RUNS) - usedSlots
      // Occasionally claim one run even without a free slot, so that one owner’s slow runs cannot starve other owners’ queued runs.
      const limit = Math.min(
        Math.max(freeSlots, polledMs - claimedMs > POLL_INTERVAL_MS / 2 ? 1 : 0),
        MAX_CLAIMED_RUNS - activeRuns.size,
        CLAIM_BATCH_SIZE,
      )
      try {
        const claimed = await claims.take(limit, clock.nowMs())
        recordEngineWork(deps)
        if (claimed.length > 0) claimedMs = polledMs
        if (claimed.length === CLAIM_BATCH_SIZE) pause.end()
        for (const run of claimed) {
          const done: Promise<void> = execute(run).finally(() => activeRuns.delete(done))
          activeRuns.add(done)
        }
      } catch (error) {
        if (!stopping.signal.aborted) deps.log(`Polling for runs: ${Fault.from(error).message}`)
      }
      await pause.take(POLL_INTERVAL_MS)
    }
  }
  const loop = claimLoop()

  return {
    kick: pause.end,
    hasRuns: () => activeRuns.size > 0,
    async stop() {
      stopping.abort()
      await loop
      await Promise.all(activeRuns)
      await claims.close()
    },
  }
}
