import { setImmediate } from 'node:timers/promises'
import { Fault } from '../../../bricks/kit'
import type { DueCursor } from '../../adapters/prisma/store'
import type { BundleRequests } from '../../protocol/schedule/contention'
import type { Trigger } from '../../protocol/schedule/due'
import { inBatches } from '../async/in-batches'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import { type BundleStart, readBundleStart, requireTrigger } from '../runs/bundle-start'

/** The dependencies of the scheduler. */
export type ScheduleDeps = Pick<RuntimeDeps, 'store' | 'clock' | 'catalogue' | 'log' | 'runsAtOnce' | 'hostRate' | 'chains'>

/** How long `readSchedules` may block the event loop before it yields. */
const TIME_SLICE_MS = 20

const starts = createLruCachePerDeps<Promise<BundleStart>>(10_000)

/** Returns a bundle’s `BundleStart`, from an LRU cache. */
const startOf = ({ store, catalogue }: ScheduleDeps, bundleId: string): Promise<BundleStart> =>
  starts(store).once(bundleId, async () => readBundleStart(await store.bundleText(bundleId), bundleId, catalogue))

/** A deployment’s schedule cursor together with its trigger. */
export interface ScheduledDeployment {
  cursor: DueCursor
  trigger: Trigger
  /** Whether the deployment’s runs must not overlap. */
  exclusive: boolean
  requests: BundleRequests
  hasPaydays: boolean
}

/**
 * Loads the trigger of each cursor and maps it with `compute`. A deployment whose schedule cannot be evaluated is logged and omitted, so
 * that it does not block the others.
 */
export async function readSchedules<T>(
  deps: ScheduleDeps,
  cursors: readonly DueCursor[],
  compute: (scheduled: ScheduledDeployment) => T,
): Promise<T[]> {
  const found: T[] = []
  let sinceMs = deps.clock.monotonicMs()
  for (const batch of inBatches(cursors)) {
    // Load the bundles concurrently to fill the cache. Failures are logged in the loop below.
    await Promise.allSettled(batch.map(({ bundleId }) => startOf(deps, bundleId)))
    for (const cursor of batch) {
      // Yield to the event loop, because catching up on hours of due times takes a while.
      if (deps.clock.monotonicMs() - sinceMs > TIME_SLICE_MS) {
        await setImmediate()
        sinceMs = deps.clock.monotonicMs()
      }
      const { deployment, bundleId } = cursor
      try {
        const { exclusive, requests, hasPaydays, triggerFor } = await startOf(deps, bundleId)
        found.push(compute({ cursor, exclusive, requests, hasPaydays, trigger: requireTrigger(triggerFor(deployment)) }))
      } catch (error) {
        deps.log(`The schedule of ${deployment} cannot be read: ${Fault.from(error).message}`, { deployment })
      }
    }
  }
  return found
}
