// A restore loses the record of what was delivered after the backup. The chain still shows it: an EVM anchor in its events, and a Substrate
// account in its past states.

import type { Hex } from 'viem'
import type { Chain, RestoreGap, RunRecord, SignedDelivery } from '../../interfaces'
import { deliverableUntilMs } from '../../protocol/delivery/deliverable-until'
import { RESTORE_SKEW_MS } from '../../protocol/health/restore-skew'
import { OLDEST_DUE_MS } from '../../protocol/schedule/due'
import { isChainRateLimit } from '../../protocol/settle/chain-rate-limit'
import { createLruCachePerDeps } from '../async/lru-cache'
import { chainOf, type RuntimeDeps } from '../deps'
import { listPastMarks } from '../runs/history/past-marks'
import type { LoadedVersion } from '../runs/load'
import { searchDeliveries } from './search-deliveries'

type Target = Pick<SignedDelivery, 'chain' | 'anchor' | 'receiver'>

/** A report that reached its anchor. A Substrate chain shows only its run. */
interface LostDelivery {
  run: Hex
  slot?: number
  receiver?: Hex
  hash?: Hex
  delivered: boolean
}

/** A search that has failed is repeated after this long. */
const SEARCH_AGAIN_MS = 600_000

const searches = createLruCachePerDeps<{ events: LostDelivery[] | null; isFinal: boolean; atMs: number }>(200_000)

/** Lists a deployment’s deliveries between each backup and its restore, for the restores since `sinceMs`. */
export async function listLostDeliveries(deps: RuntimeDeps, loaded: LoadedVersion, target: Target, sinceMs: number) {
  const lists: { found: LostDelivery[]; isComplete: boolean }[] = []
  for (const gap of (deps.gaps ?? []).filter(({ toMs }) => sinceMs <= toMs + RESTORE_SKEW_MS)) {
    // A report that was signed just before the restore can be delivered until it expires.
    const lastMs = deliverableUntilMs({ chain: target.chain, observedAtMs: gap.toMs, validUntilMs: gap.toMs + loaded.terms.validityMs })
    const period = { fromMs: gap.fromMs - RESTORE_SKEW_MS, toMs: lastMs + RESTORE_SKEW_MS }
    const substrate = deps.substrateChains.get(target.chain)
    if (substrate) {
      const { marks, isComplete } = await listPastMarks(substrate, target, {
        isBefore: ({ observedAtMs }, timeMs) => timeMs < period.fromMs || observedAtMs < sinceMs,
        isAfter: ({ observedAtMs }, timeMs) => timeMs > period.toMs || observedAtMs > gap.toMs + RESTORE_SKEW_MS,
      })
      lists.push({ found: marks.map(({ run }) => ({ run, delivered: true })), isComplete })
    } else {
      const query = { anchor: target.anchor, deployment: loaded.deployment.id, ...period }
      const events = await listEvents(deps, chainOf(deps, target.chain), query)
      lists.push({ found: events ?? [], isComplete: events !== null })
    }
  }
  return { found: lists.flatMap(({ found }) => found), isComplete: lists.every(({ isComplete }) => isComplete) }
}

type Query = Pick<RestoreGap, 'fromMs' | 'toMs'> & { anchor: Hex; deployment: Hex }

async function listEvents({ clock }: RuntimeDeps, chain: Chain, query: Query) {
  const [key, atMs] = [JSON.stringify(query), clock.nowMs()]
  const known = searches(chain).get(key)
  if (known && (known.isFinal || atMs < known.atMs + SEARCH_AGAIN_MS)) return known.events
  const final = await chain.final()
  const events = await searchDeliveries(chain, query).catch(async (error: unknown) => {
    if (isChainRateLimit(error)) throw error
    // A node that works, but fails every search for events, must not stop a feed.
    return chain.head().then(() => null)
  })
  searches(chain).set(key, { events, isFinal: events !== null && final.timeMs > query.toMs, atMs }, 1 + (events?.length ?? 0))
  return events
}

/** Finds the delivery that a queued run had before a restore. A message can come again under the same id, and with a new time. */
export async function findFirstDelivery(deps: RuntimeDeps, loaded: LoadedVersion & { run: RunRecord }, target: Target) {
  const { run } = loaded
  if (run.turn === null || !deps.gaps?.length) return null
  const { found } = await listLostDeliveries(deps, loaded, target, run.dueMs - OLDEST_DUE_MS)
  return (
    found.find(({ run: id, delivered, receiver = target.receiver }) => delivered && id === run.id && receiver === target.receiver) ?? null
  )
}
