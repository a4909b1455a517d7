import { inBatches } from '../async/in-batches'
import { readSchedules, type ScheduleWorld } from './schedule-of'

/** Clocks of several machines may differ by as much, ms. */
const skewMs = 10_000
const maxBatchSize = 5_000

/**
 * Brings back cursors that were moved by a clock that was ahead: they stand at the next due time after that, which may be days from now. What was
 * started meanwhile is not started again.
 */
export async function repairCursors(world: ScheduleWorld): Promise<void> {
  const nowMs = world.clock.nowMs()
  const ahead = await world.store.movedAfter(nowMs + skewMs, maxBatchSize)
  const all = await readSchedules(world, ahead, ({ cursor: { deployment, version, nextMs: seenMs }, trigger }) => ({
    deployment,
    version,
    seenMs,
    nextMs: trigger.next(nowMs),
    runs: [],
  }))
  let mended = 0
  let latestMs = 0
  for (const moves of inBatches(all)) {
    const moved = new Set(await world.store.moveCursors(moves, nowMs))
    for (const { deployment, seenMs, nextMs } of moves) {
      if (!moved.has(deployment) || nextMs === null || seenMs <= nextMs) continue
      mended++
      latestMs = Math.max(latestMs, seenMs)
    }
  }
  if (mended === 0) return
  const schedules = mended === 1 ? 'One schedule stood' : `${mended} schedules stood`
  world.log(
    `An engine’s clock was ahead. ${schedules} still because of that, until ${new Date(latestMs).toISOString()} at most, and go on now.`,
  )
}
