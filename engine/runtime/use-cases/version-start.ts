import type { Hex } from 'viem'
import type { Trigger } from '../../schedule/due'
import { createLruCachePerWorld } from '../async/lru-cache'
import { type BundleStart, readStart, requireTrigger } from '../runs/bundle-start'
import type { CaseWorld } from './world'

/** What starts the runs of a version, and whether they follow one another. */
export interface VersionStart extends Omit<BundleStart, 'triggerFor'> {
  /** Null when this installation lacks its brick. */
  trigger: Trigger | null
}

const starts = createLruCachePerWorld<Promise<VersionStart>>(10_000)

/** How a version’s runs start. Its bundle is read and parsed once. */
export const versionStart = ({ store, catalogue }: Pick<CaseWorld, 'store' | 'catalogue'>, id: Hex, n: number): Promise<VersionStart> =>
  starts(store).once(`${id}/${n}`, async () => {
    const found = await store.version(id, n)
    if (!found) throw new Error(`Deployment ${id} has no version ${n}.`)
    const { triggerFor, ...start } = readStart(found.version.bundleText, found.version.bundleId, catalogue)
    return { ...start, trigger: triggerFor(id) }
  })

/** When a version is due next if it runs from now on, Unix ms; null without a schedule. */
export async function nextDue(world: Pick<CaseWorld, 'store' | 'catalogue' | 'clock'>, id: Hex, n: number): Promise<number | null> {
  return requireTrigger((await versionStart(world, id, n)).trigger).next(world.clock.nowMs())
}
