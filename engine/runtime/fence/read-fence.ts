import type { Hex } from 'viem'
import type { FenceSummary } from '../../adapters/prisma/store'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import type { LoadedVersion } from '../runs/load'
import { type Cursor, openCursors, unsearchedGapOf } from './scan-cursor'

/** A fence that is down is cached for this long, so that a burst of runs costs one query. */
const CACHE_MS = 1_000

/** `searching`: the calls that a restore or a recovery has lost are not known yet. `up`: calls wait for their owner. */
export interface Fence extends FenceSummary {
  state: 'down' | 'searching' | 'up'
  /** Whether every chain has been searched since the last restore. */
  isSearched: boolean
  cursors: Cursor[]
}

/** Whether payments whose ids come unchanged from their source may go on: the chain shows nothing that may have paid them under other ids. */
export const letsCopiedIdsPass = ({ isSearched, hasOtherIds }: Pick<Fence, 'isSearched' | 'hasOtherIds'>): boolean =>
  isSearched && !hasOtherIds

const fences = createLruCachePerDeps<{ version: number; untilMs: number; fence: Promise<Fence> }>(10_000)

/** Makes the next `readFence` ask the database. */
export const invalidateFence = (deps: RuntimeDeps, deployment: Hex): void => fences(deps).delete(deployment)

/** Returns the state of a deployment’s fence. */
export async function readFence(deps: RuntimeDeps, loaded: LoadedVersion): Promise<Fence> {
  const { deploymentId, n: version } = loaded.version
  const known = fences(deps).get(deploymentId)
  if (known?.version === version && deps.clock.monotonicMs() < known.untilMs) return known.fence
  const fence = loadFence(deps, loaded)
  fences(deps).set(deploymentId, { version, untilMs: deps.clock.monotonicMs() + CACHE_MS, fence })
  const [result] = await Promise.allSettled([fence])
  if (result.status === 'rejected' || result.value.state !== 'down') invalidateFence(deps, deploymentId)
  return fence
}

async function loadFence(deps: RuntimeDeps, loaded: LoadedVersion): Promise<Fence> {
  const { id } = loaded.deployment
  // A search stores its calls before it marks the cursor, so the cursors are read first.
  const stored = await deps.store.callScans([id])
  const cursors = (await openCursors(deps, loaded, stored)).filter(({ chain }) => deps.chains.has(chain) || deps.substrateChains.has(chain))
  const summary = await deps.store.fenceSummary(id)
  const isSearched = !cursors.some((cursor) => unsearchedGapOf(deps, cursor))
  const isUp = summary.newestOpenMs !== null || stored.some(({ unsearchableMs }) => unsearchableMs !== null)
  if (isUp) return { ...summary, cursors, isSearched, state: 'up' }
  return { ...summary, cursors, isSearched, state: isSearched ? 'down' : 'searching' }
}
