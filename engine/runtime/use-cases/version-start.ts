import type { Hex } from 'viem'
import type { Trigger } from '../../protocol/schedule/due'
import { createLruCachePerDeps } from '../async/lru-cache'
import { type BundleStart, readBundleStart, requireTrigger } from '../runs/bundle-start'
import type { CaseDeps } from './deps'

/** The properties of a deployment version that are needed to start its runs, including its trigger. */
export interface VersionStart extends Omit<BundleStart, 'triggerFor'> {
  /** Null if this installation lacks the trigger’s brick. */
  trigger: Trigger | null
}

const starts = createLruCachePerDeps<Promise<VersionStart>>(10_000)

/** Loads a version’s `VersionStart`. The result is cached, so that the bundle is read and parsed only once. */
export const versionStart = ({ store, catalogue }: Pick<CaseDeps, 'store' | 'catalogue'>, id: Hex, n: number): Promise<VersionStart> =>
  starts(store).once(`${id}/${n}`, async () => {
    const found = await store.version(id, n)
    if (!found) throw new Error(`Deployment ${id} has no version ${n}.`)
    const { triggerFor, ...start } = readBundleStart(found.version.bundleText, found.version.bundleId, catalogue)
    const { act } = found.version.signedAct
    return { ...start, trigger: triggerFor(id, 'terms' in act ? act.terms : undefined) }
  })

/** Returns the next due time of a version after `atMs`, or null if its trigger has no schedule. */
export async function nextDue(deps: Pick<CaseDeps, 'store' | 'catalogue'>, id: Hex, n: number, atMs: number): Promise<number | null> {
  return requireTrigger((await versionStart(deps, id, n)).trigger).next(atMs)
}
