import { movedDueTime } from '../../protocol/schedule/moved-due-time'
import { inBatches } from '../async/in-batches'
import { readSchedules, type ScheduleDeps } from './read-schedules'

/** The clock skew that is tolerated between machines. */
const MAX_CLOCK_SKEW_MS = 10_000
const MAX_BATCH_SIZE = 5_000

/**
 * Resets schedule cursors that were advanced by an engine whose clock was ahead. Such a cursor may point days into the future and would
 * stall its schedule until then. Due times that already have a run are not run again.
 */
export async function repairCursors(deps: ScheduleDeps): Promise<void> {
  const nowMs = deps.clock.nowMs()
  const ahead = await deps.store.movedAfter(nowMs + MAX_CLOCK_SKEW_MS, MAX_BATCH_SIZE)
  const all = await readSchedules(deps, ahead, ({ cursor: { deployment, version, nextMs: seenMs }, trigger }) => ({
    deployment,
    version,
    seenMs,
    nextMs: trigger.next(nowMs),
    runs: [],
  }))
  let repaired = 0
  let latestMs = 0
  for (const moves of inBatches(all)) {
    const moved = new Set(await deps.store.moveCursors(moves, nowMs))
    for (const { deployment, seenMs, nextMs } of moves) {
      if (!moved.has(deployment) || nextMs === null || seenMs <= nextMs) continue
      repaired++
      latestMs = Math.max(latestMs, seenMs)
    }
  }
  if (repaired === 0) return
  const schedules = repaired === 1 ? 'One schedule was' : `${repaired} schedules were`
  deps.log(
    `An engine’s clock was ahead. ${schedules} blocked by that until ${new Date(latestMs).toISOString()} at the latest. This is now repaired.`,
  )
}

/** Moves due times that an earlier release computed with other time zone rules. Members would refuse a run at such a time. */
export async function applyTimeZoneRules(deps: ScheduleDeps): Promise<void> {
  const all = await readSchedules(deps, await deps.store.cursorsWithTimeZone(), ({ cursor, trigger }) => {
    const { deployment, version, lastMs, nextMs: seenMs } = cursor
    const nextMs = movedDueTime(trigger, { lastMs, nextMs: seenMs }, deps.clock.nowMs())
    return nextMs === seenMs ? [] : [{ deployment, version, seenMs, nextMs, runs: [] }]
  })
  for (const moves of inBatches(all.flat())) await deps.store.moveCursors(moves, deps.clock.nowMs())
}
