import { setImmediate } from 'node:timers/promises'
import { Fault } from '../../../bricks/kit'
import type { Trigger } from '../../schedule/due'
import type { DueCursor } from '../../world'
import { inBatches } from '../async/in-batches'
import { createLruCachePerWorld } from '../async/lru-cache'
import { type BundleStart, readStart, requireTrigger } from '../runs/bundle-start'
import type { RuntimeWorld } from '../world'

/** What the schedule reaches. */
export type ScheduleWorld = Pick<RuntimeWorld, 'store' | 'clock' | 'catalogue' | 'log' | 'runsAtOnce'>

/** How long schedules are worked out in one go, ms. */
const sliceMs = 20

const starts = createLruCachePerWorld<Promise<BundleStart>>(10_000)

/** How the runs of a bundle start, read once. */
const startOf = ({ store, catalogue }: ScheduleWorld, bundleId: string): Promise<BundleStart> =>
  starts(store).once(bundleId, async () => readStart(await store.bundleText(bundleId), bundleId, catalogue))

/** Where a deployment’s schedule stands, with its trigger. */
export interface Scheduled {
  cursor: DueCursor
  trigger: Trigger
  /** Its runs must follow one another. */
  exclusive: boolean
}

/** Works out something for each cursor by its trigger. One whose schedule cannot be followed is named and left out, so that it holds up no other. */
export async function readSchedules<T>(
  world: ScheduleWorld,
  cursors: readonly DueCursor[],
  workOut: (scheduled: Scheduled) => T,
): Promise<T[]> {
  const found: T[] = []
  let sinceMs = performance.now()
  for (const batch of inBatches(cursors)) {
    // Read side by side; one that fails says so below.
    await Promise.allSettled(batch.map(({ bundleId }) => startOf(world, bundleId)))
    for (const cursor of batch) {
      // The due times of a whole night take a while, and others need this thread.
      if (performance.now() - sinceMs > sliceMs) {
        await setImmediate()
        sinceMs = performance.now()
      }
      const { deployment, bundleId } = cursor
      try {
        const { exclusive, triggerFor } = await startOf(world, bundleId)
        found.push(workOut({ cursor, exclusive, trigger: requireTrigger(triggerFor(deployment)) }))
      } catch (error) {
        world.log(`The schedule of ${deployment} cannot be followed: ${Fault.from(error).message}`, { deployment })
      }
    }
  }
  return found
}
