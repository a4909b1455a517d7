import type { Http } from '../../interfaces'
import { ON_TIME_MS } from '../../protocol/schedule/turn'
import { startPollLoop } from '../async/poll-loop'
import type { ScheduleDeps } from './read-schedules'
import { applyTimeZoneRules, repairCursors } from './repair-cursors'
import { tick } from './tick'
import { createWaker } from './wake'

/** The scheduler reads the wall clock at least this often, because the clock may jump while it sleeps. */
const MAX_SLEEP_MS = 1_000
/** The database is polled this often even when nothing is known to be due. */
const IDLE_POLL_MS = 5_000
/** A tick that failed is repeated this long after it began. */
const RETRY_MS = 1_000
/** How often the scheduler searches for cursors that an engine with a wrong clock has moved too far ahead. */
const REPAIR_INTERVAL_MS = 60_000

/** An engine’s running scheduler. */
export interface Scheduler {
  /** Makes the scheduler tick immediately. Call it when a deployment has changed. */
  wake(): void
  stop(): Promise<void>
}

/** Starts the runs of scheduled deployments as they become due, until stopped. */
export function startScheduler(deps: ScheduleDeps & { http: Http }): Scheduler {
  const { clock } = deps
  const waker = createWaker(deps)
  let isWoken = false
  let lastAttemptMs = 0
  let lastSuccessMs = 0
  let nextTickMs = 0
  let nextRepairMs = 0
  /**
   * The start of the current streak of successful ticks. Due times before it count as missed during downtime, and later ones as merely
   * late.
   */
  let runningSinceMs = 0

  async function tickAt(nowMs: number) {
    isWoken = false
    if (nowMs < lastAttemptMs) nextRepairMs = nowMs
    lastAttemptMs = nowMs
    nextTickMs = nowMs + RETRY_MS
    if (nowMs >= nextRepairMs) {
      if (lastSuccessMs === 0) await applyTimeZoneRules(deps)
      await repairCursors(deps)
      nextRepairMs = nowMs + REPAIR_INTERVAL_MS
    }
    // A gap means that the database was unreachable, the machine was suspended, or the clock was set.
    if (nowMs < lastSuccessMs || nowMs > lastSuccessMs + ON_TIME_MS) runningSinceMs = nowMs
    const nextDueMs = await tick(deps, waker.add, runningSinceMs)
    lastSuccessMs = nowMs
    nextTickMs = Math.min(nextDueMs ?? Number.POSITIVE_INFINITY, nowMs + IDLE_POLL_MS)
  }

  // `nextTickMs` already holds the delay after a failure, so the loop adds none.
  const loop = startPollLoop({ clock, onError: (message) => deps.log(`Scheduler: ${message}`), retryMs: 0 }, async () => {
    const nowMs = clock.nowMs()
    if (isWoken || nowMs >= nextTickMs || nowMs < lastAttemptMs) await tickAt(nowMs)
    return Math.min(nextTickMs - clock.nowMs(), MAX_SLEEP_MS)
  })

  return {
    wake() {
      isWoken = true
      loop.kick()
    },
    async stop() {
      await loop.stop()
      await waker.stop()
    },
  }
}
