// A restore loses the record of what was delivered after the backup. The chain still shows it: an EVM anchor in its events, and a Substrate
// account in its past states.

import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { Chain, RestoreGap, RunRecord, SignedDelivery } from '../../interfaces'
import { isRetry, retryInputSchema, retryKey } from '../../protocol/attest/retry'
import { deliverableUntilMs } from '../../protocol/delivery/deliverable-until'
import { formatTime } from '../../protocol/deploy/format-time'
import { operatorsOf } from '../../protocol/deploy/terms'
import { runIdOf } from '../../protocol/observe/witness'
import { lostWorkRun } from '../../protocol/record/lost-work'
import { OLDEST_DUE_MS, triggerOf } from '../../protocol/schedule/due'
import { createLruCachePerDeps } from '../async/lru-cache'
import { chainOf, type RuntimeDeps } from '../deps'
import { listPastMarks } from '../runs/history/past-marks'
import type { LoadedVersion } from '../runs/load'
import { RESTORE_SKEW_MS } from './restore-skew'
import { RATE_LIMITED, searchDeliveries } from './search-deliveries'

type Target = Pick<SignedDelivery, 'chain' | 'anchor' | 'receiver'>

/** A report that reached its anchor. A Substrate chain shows only its run. */
interface LostDelivery {
  run: Hex
  slot?: number
  receiver?: Hex
  hash?: Hex
  delivered: boolean
}

/** A call or an event is rarely retried more than once, so the search for its retries ends after this many. */
export const MAX_RETRY_DEPTH = 3
/** A search that has failed is repeated after this long. */
const SEARCH_AGAIN_MS = 600_000

const searches = createLruCachePerDeps<{ events: LostDelivery[] | null; isFinal: boolean; atMs: number }>(200_000)

/**
 * Lists a deployment’s deliveries between each backup and its restore, for the restores since `sinceMs`. With `isFresh`, a cached list is
 * only used if it can no longer change.
 */
export async function listLostDeliveries(deps: RuntimeDeps, loaded: LoadedVersion, target: Target, sinceMs: number, isFresh = false) {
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
      const events = await listEvents(deps, chainOf(deps, target.chain), query, isFresh)
      lists.push({ found: events ?? [], isComplete: events !== null })
    }
  }
  return { found: lists.flatMap(({ found }) => found), isComplete: lists.every(({ isComplete }) => isComplete) }
}

type Query = Pick<RestoreGap, 'fromMs' | 'toMs'> & { anchor: Hex; deployment: Hex }

async function listEvents({ clock }: RuntimeDeps, chain: Chain, query: Query, isFresh: boolean) {
  const [key, atMs] = [JSON.stringify(query), clock.nowMs()]
  const known = searches(chain).get(key)
  if (known && (known.isFinal || (!isFresh && atMs < known.atMs + SEARCH_AGAIN_MS))) return known.events
  const final = await chain.final()
  const events = await searchDeliveries(chain, query).catch(async (error: unknown) => {
    if (isFresh || RATE_LIMITED.test(Fault.from(error).message)) throw error
    // A node that works, but fails every search for events, must not stop a feed.
    return chain.head().then(() => null)
  })
  searches(chain).set(key, { events, isFinal: events !== null && final.timeMs > query.toMs, atMs }, 1 + (events?.length ?? 0))
  return events
}

/**
 * Finds the delivery of a call’s retry that a restore has lost. A retry’s id follows from its call, but its slot follows from the version
 * that signed it, which may be lost too. Returns null if there is none, and `unknown` if the chain’s nodes cannot tell.
 */
export async function findLostRetry(
  deps: RuntimeDeps,
  loaded: LoadedVersion,
  target: Target,
  call: { run: Hex; slot: number; validUntil: bigint | string },
): Promise<LostDelivery | null | 'unknown'> {
  const { found, isComplete } = await listLostDeliveries(deps, loaded, target, Number(call.validUntil), true)
  if (found.length === 0) return isComplete ? null : 'unknown'
  const slots = [...new Set([call.slot, ...found.flatMap(({ slot, receiver }) => (receiver === target.receiver ? (slot ?? []) : []))])]
  let ids = [runIdOf(loaded.deployment.id, retryKey(call))]
  for (let depth = 0; depth < MAX_RETRY_DEPTH; depth++) {
    const delivery = found.find(({ run, delivered }) => delivered && ids.includes(run))
    if (delivery) return delivery
    ids = ids.flatMap((run) => slots.map((slot) => runIdOf(loaded.deployment.id, retryKey({ run, slot }))))
  }
  return isComplete ? null : 'unknown'
}

/**
 * Finds the delivery that a queued run had before a restore. A retry or a message can come again under the same id, and with a new time.
 * Only a retry gets `unknown`, because refusing every message would stop the deployment.
 */
export async function findFirstDelivery(deps: RuntimeDeps, loaded: LoadedVersion & { run: RunRecord }, target: Target) {
  const { run } = loaded
  if (run.turn === null || !deps.gaps?.length) return null
  if (isRetry(run)) return findLostRetry(deps, loaded, target, retryInputSchema.parse(run.input).report)
  const { found, isComplete } = await listLostDeliveries(deps, loaded, target, run.dueMs - OLDEST_DUE_MS)
  const first = found.find(
    ({ run: id, delivered, receiver = target.receiver }) => delivered && id === run.id && receiver === target.receiver,
  )
  if (!first && !isComplete) await reportUncheckedRepeat(deps, loaded, target.chain)
  return first ?? null
}

/** Opens one item for each restore and chain if nothing else stops a repeated message’s call. EVM anchors and operators’ nodes do. */
async function reportUncheckedRepeat(deps: RuntimeDeps, loaded: LoadedVersion & { run: RunRecord }, chain: string): Promise<void> {
  const { run, terms, bundle, deployment } = loaded
  deps.log(`No RPC node of ${chain} can show whether run ${run.id} repeats one from before the restore.`, { run: run.id })
  const gap = deps.gaps?.at(-1)
  if (!gap || !deps.substrateChains.has(chain) || operatorsOf(terms)) return
  const hasCall = Object.values(terms.targets).some((list) => list.some((one) => one.chain === chain && one.contract !== 'feed'))
  if (!hasCall || !triggerOf(bundle.content, deps.catalogue)?.delivery) return
  const name = `recovered/repeats/${chain}/${gap.toMs}`
  const why = {
    code: 'state_recovered',
    reason: `From run ${run.number} on, a message that its sender repeats can make its call twice. No RPC node of ${chain} can show the calls from ${formatTime(gap.fromMs)} to the restore at ${formatTime(gap.toMs)}.`,
    remedy: 'Ask senders not to repeat the messages of that time, and look for repeated calls in a block explorer. Then dismiss this item.',
  }
  await deps.store.recordRun(lostWorkRun({ deployment: deployment.id, version: run.version, name, atMs: deps.clock.nowMs() }, why))
}

/** The failure of a retry for which `findFirstDelivery` has no answer. */
export const UNKNOWN_RETRY = {
  sent: false,
  code: 'call_not_repeated',
  message: 'The call was not sent, because it may have been signed again before the restore, and no RPC node can search those blocks.',
  remedy: 'Look the receiver up in a block explorer. If the call is missing, make it with a new run.',
}
