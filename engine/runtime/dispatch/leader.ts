// One engine at a time is the leader of a task queue. It claims due runs with the built-in `Claims` and adds a task for each. So the
// database still decides which runs are due, keeps the fair queue’s tags that schedules read, and holds the backlog.

import type { Hex } from 'viem'
import type { Claims, Clock, DispatchSession, FinishedRun, RunRecord, RunTask, TaskQueue } from '../../world'
import { startPollLoop } from '../async/poll-loop'
import { createTaskRanking, type Share } from './task-ranking'

/** The most tasks that wait in the task queue. The rest of a backlog stays in the database, so a poll’s work does not depend on it. */
const MAX_QUEUED = 64
const BATCH_SIZE = 16
/** Polling finds postponed runs, the runs of a dead engine, and the death of the leader. */
const POLL_INTERVAL_MS = 500
const FULL_POLL_INTERVAL_MS = 100
/** While several runs are in progress, polls are at least this far apart, so that each handles several notifications. */
const MIN_POLL_GAP_MS = 25
const BATCHING_THRESHOLD = 4
/** A task that no engine has started after this long is added again, in case the task queue has lost it. */
const ADD_AGAIN_AFTER_MS = 10_000
const RETRY_ADD_AFTER_MS = 1_000
/** How often an engine that does not lead uses its claims’ session, which Postgres would otherwise close. */
const KEEP_ALIVE_MS = 3_000

/** A run that this engine has claimed for the task queue. */
interface Handover {
  task: RunTask
  members: number
  /** Whether an engine was seen working on it. */
  isStarted: boolean
  /** When to add its task, in monotonic ms. */
  addAtMs: number
}

export interface LeaderOptions {
  clock: Clock
  claims: Claims
  session: DispatchSession
  queue: Pick<TaskQueue, 'status' | 'add'>
  shareOf(run: RunRecord): Promise<Share>
  log(message: string): void
}

/** The loop in which an engine leads, or waits to. */
export interface Leader {
  /** Looks for due runs immediately, if this engine leads. */
  kick(): void
  onFinished(finished: FinishedRun): void
  /** Leaves the leadership to other engines for good. */
  resign(): void
  stop(): Promise<void>
}

export function startLeader({ clock, claims, session, queue, shareOf, log }: LeaderOptions): Leader {
  const handovers = new Map<Hex, Handover>()
  const ranking = createTaskRanking()
  let isLeading = false
  let hasResigned = false
  let hasReleases = false
  let [polledMs, checkedMs, claimedMs] = [Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY]

  const queued = () => [...handovers.values()].filter(({ isStarted }) => !isStarted)

  /** Gives up a run’s claim. If the run still has work to do, or gets some later, it is claimed again like any other. */
  function release({ run, workerMs }: FinishedRun) {
    const handover = handovers.get(run)
    if (!handover) return
    const { deployment } = handover.task
    handovers.delete(run)
    hasReleases = true
    claims.leave(run, workerMs === undefined ? undefined : { deployment, workerMs })
    if (workerMs !== undefined) ranking.record(deployment, workerMs, handover.members, clock.nowMs())
  }

  /** Notes which runs engines have started, and releases those whose engine has died. A former leader keeps only the runs in progress. */
  async function checkProgress() {
    checkedMs = clock.monotonicMs()
    const locked = await session.locked([...handovers.keys()])
    for (const [run, handover] of handovers) {
      if (locked.has(run)) handover.isStarted = true
      else if (handover.isStarted || !isLeading) release({ run })
    }
  }

  async function claim(limit: number): Promise<number> {
    hasReleases = false
    claimedMs = clock.monotonicMs()
    const runs = await claims.take(limit, clock.nowMs())
    for (const run of runs) {
      // The engine that gets the run reports why its terms cannot be loaded.
      const share = await shareOf(run).catch((): Share => ({ stakePha: 100, members: 1 }))
      handovers.set(run.id, {
        task: ranking.taskOf(run, share, clock.nowMs()),
        members: share.members,
        isStarted: false,
        addAtMs: claimedMs,
      })
    }
    return runs.length
  }

  async function add(handover: Handover) {
    // The task queue reports its own problems.
    const delayMs = await queue.add(handover.task).then(
      () => ADD_AGAIN_AFTER_MS,
      () => RETRY_ADD_AFTER_MS,
    )
    handover.addAtMs = clock.monotonicMs() + delayMs
  }

  const loop = startPollLoop({ clock, onError: (message) => log(`Handing runs to Temporal: ${message}`) }, async ({ sleep }) => {
    const gapMs = polledMs + MIN_POLL_GAP_MS - clock.monotonicMs()
    if (handovers.size >= BATCHING_THRESHOLD && gapMs > 0) await sleep(gapMs)
    polledMs = clock.monotonicMs()
    const status = queue.status()
    await session.announce(status)
    isLeading = await session.lead(hasResigned ? null : status.id)
    const isCheckDue = polledMs - checkedMs >= POLL_INTERVAL_MS || queued().length > MAX_QUEUED - BATCH_SIZE
    if (handovers.size > 0 && isCheckDue) await checkProgress()

    const limit = isLeading ? Math.min(MAX_QUEUED - queued().length, BATCH_SIZE) : 0
    const claimed = limit > 0 || hasReleases || polledMs - claimedMs >= KEEP_ALIVE_MS ? await claim(limit) : 0
    if (!isLeading) return POLL_INTERVAL_MS
    const toAdd = queued().filter(({ addAtMs }) => addAtMs <= clock.monotonicMs())
    await Promise.all(toAdd.slice(0, BATCH_SIZE).map(add))
    if (claimed === BATCH_SIZE || toAdd.length > BATCH_SIZE) return 0
    return claimed === limit ? FULL_POLL_INTERVAL_MS : POLL_INTERVAL_MS
  })

  return {
    kick() {
      if (isLeading) loop.kick()
    },
    onFinished(finished) {
      if (!handovers.has(finished.run)) return
      release(finished)
      loop.kick()
    },
    resign() {
      hasResigned = true
      loop.kick()
    },
    stop: loop.stop,
  }
}
