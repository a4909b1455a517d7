// All deployments share the relayer’s nonces. A deployment whose transaction had to be cancelled is a blocker for a while: it gets new
// nonces only at intervals, and tx-monitor/give-way.ts cancels its transactions as soon as they hold up another deployment.

import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { Blocker } from '../../adapters/prisma/store'
import type { Chain } from '../../interfaces'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'

/** How long a deployment stays a blocker after its last cancelled transaction. */
const BLOCKER_MS = 600_000
/** The pause before a blocker’s next transaction. A cancelled call waits longer, so that one bad call cannot take every attempt. */
const BACKOFF_MS = { first: 30_000, repeated: 45_000 }
const CACHE_TTL_MS = 1_000

const cached = createLruCachePerDeps<{ atMs: number; blockers: Promise<Blocker[]> }>(1_000)
/** When this process last let each blocker take a nonce, in Unix ms. */
const lastAttempts = createLruCachePerDeps<number>(10_000)

/** Returns a chain’s blockers from a short-lived cache, because every transaction asks. */
export function blockersOn(deps: RuntimeDeps, { settings: { id } }: Chain): Promise<Blocker[]> {
  const atMs = deps.clock.monotonicMs()
  const known = cached(deps).get(id)
  if (known && atMs - known.atMs < CACHE_TTL_MS) return known.blockers
  const blockers = deps.store.blockers(id, deps.clock.nowMs() - BLOCKER_MS)
  cached(deps).set(id, { atMs, blockers })
  blockers.catch(() => cached(deps).delete(id))
  return blockers
}

/**
 * Lets a deployment’s call go on to take a nonce. A blocker gets one attempt after each pause, until one of its transactions is mined.
 * @throws {Fault} `deployment_held_back`.
 */
export async function admitCall(deps: RuntimeDeps, chain: Chain, deployment: Hex, isRepeated: boolean): Promise<void> {
  const blocker = (await blockersOn(deps, chain)).find((one) => one.deployment === deployment)
  if (!blocker?.reason || (blocker.hasRecovered && !isRepeated)) return
  const key = `${chain.settings.id}/${deployment}`
  const nowMs = deps.clock.nowMs()
  const sinceMs = Math.max(blocker.cancelledMs, blocker.hasRecovered ? 0 : (lastAttempts(deps).get(key) ?? 0))
  if (nowMs - sinceMs < BACKOFF_MS[isRepeated ? 'repeated' : 'first'])
    throw new Fault('deployment_held_back', `A transaction of this deployment blocked later ones, and was cancelled. ${blocker.reason}`, {
      remedy: 'The engine tries its writes one at a time until one is mined. If this persists, ask an admin to add another RPC node.',
      retry: true,
    })
  lastAttempts(deps).set(key, nowMs)
}
