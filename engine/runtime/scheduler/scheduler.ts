import { Fault } from '../../../bricks/kit'
import { ON_TIME_MS } from '../../schedule/turn'
import type { Http } from '../../world'
import { createPause } from '../async/pause'
import { repairCursors } from './repair-cursors'
import type { ScheduleWorld } from './schedule-of'
import { tick } from './tick'
import { createWaker } from './wake'

/** How often the clock is looked at, which may jump. */
const longestNapMs = 1_000
/** How often the database is asked without a reason. */
const idleMs = 5_000
/** How often cursors are looked for that another machine’s clock has moved too far. */
const repairIntervalMs = 60_000

/** The schedule of an engine. */
export interface Scheduler {
  /** Something has changed: looks at once. */
  wake(): void
  stop(): Promise<void>
}

/** Starts what is due, until stopped. */
export function startScheduler(world: ScheduleWorld & { http: Http }): Scheduler {
  const waker = createWaker(world)
  const pause = createPause()
  let isStopped = false
  let isAsked = false
  let seenMs = 0
  let nextRepairMs = 0
  /** When it last looked at all that was due, and since when it has done so without a break. */
  let lookedMs = 0
  let sinceMs = 0

  async function look(): Promise<number | null> {
    const nowMs = world.clock.nowMs()
    if (nowMs < seenMs) nextRepairMs = nowMs
    seenMs = nowMs
    if (nowMs >= nextRepairMs) {
      await repairCursors(world)
      nextRepairMs = nowMs + repairIntervalMs
    }
    // The database was away, the machine slept, or the clock was set.
    if (nowMs < lookedMs || nowMs > lookedMs + ON_TIME_MS) sinceMs = nowMs
    const nextMs = await tick(world, waker.add, sinceMs)
    lookedMs = nowMs
    return nextMs
  }

  async function rest(untilMs: number) {
    for (;;) {
      const nowMs = world.clock.nowMs()
      if (isAsked || isStopped || nowMs >= untilMs || nowMs < seenMs) return
      await pause.take(Math.min(untilMs - nowMs, longestNapMs))
    }
  }

  async function run() {
    while (!isStopped) {
      isAsked = false
      let nextMs: number | null = null
      try {
        nextMs = await look()
      } catch (error) {
        if (!isStopped) world.log(`The schedule: ${Fault.from(error).message}`)
        nextMs = seenMs + longestNapMs
      }
      await rest(Math.min(nextMs ?? Number.POSITIVE_INFINITY, seenMs + idleMs))
    }
  }
  const done = run()

  return {
    wake() {
      isAsked = true
      pause.end()
    },
    async stop() {
      isStopped = true
      pause.end()
      await done
      await waker.stop()
    },
  }
}
