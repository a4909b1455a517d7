import { blocksIn } from '../../../bricks/kit/chains/block-span'
import { SAFE_CALLS_ADDRESS } from '../../contracts/addresses.gen'
import type { Chain } from '../../interfaces'
import { decodeGroupWrite } from '../../protocol/attest/group-call'
import type { DeliveryEvent } from '../../protocol/settle/delivery-event'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { createLruCachePerDeps } from '../async/lru-cache'
import { markProgress } from '../async/stuck-loops'
import type { RuntimeDeps } from '../deps'
import { FEED_WRITE_SELECTOR } from '../relayer/movable-feed'
import { firstBlockSince, type LoggedDelivery, listDeliveries } from '../relayer/search-deliveries'
import type { LoadedVersion } from '../runs/load'
import { policyOfVersion } from '../runs/policy'
import { readDeliveryCalldata } from '../runs/results/delivered-call'
import { anchorOf } from '../runs/targets'
import { guardedWritesOf } from './guarded-calls'
import { recordUnknownCalls } from './record-calls'
import { type Cursor, MAX_CURSOR_AGE_MS, type ScanResult, startOf, unsearchedGapOf } from './scan-cursor'

/** The newest blocks are searched again, because a reorg or a lagging RPC node may have hidden a call. So is every block once it is final. */
const OVERLAP = { ms: 16_000, minBlocks: 8 }
const overlapOn = ({ settings }: Chain): bigint => BigInt(blocksIn(OVERLAP, settings))

/** The newest block that this process has searched for each cursor. */
const tips = createLruCachePerDeps<bigint>(100_000)
const pendingNonces = createLruCachePerDeps<Promise<number>>(1_000)
const keyOf = ({ deploymentId, chain }: Cursor): string => `${deploymentId}/${chain}`
const max = (a: bigint, b: bigint): bigint => (a > b ? a : b)

/** Searches an anchor’s events for the calls of deployments whose cursors are at the same place. @throws {Fault} the chain’s errors. */
export async function scanEvm(deps: RuntimeDeps, chain: Chain, cursors: readonly [Cursor, ...Cursor[]]): Promise<ScanResult> {
  const [first] = cursors
  const gap = unsearchedGapOf(deps, first)
  const isWaiting =
    gap && (await mayShowMoreCalls(deps, chain, gap.toMs + Math.max(...cursors.map(({ loaded }) => loaded.terms.validityMs))))
  const head = await chain.head()
  const final = await chain.final(head)
  const start = startOf(deps, first)
  const from = start.block === null ? await firstBlockSince(chain, start.timeMs, head.number) : start.block + 1n
  const tip = cursors.map((cursor) => tips(deps).get(keyOf(cursor)) ?? 0n).reduce((a, b) => (a < b ? a : b))
  const unseen = tip - overlapOn(chain)
  const ids = cursors.map(({ deploymentId }) => deploymentId)
  // A rate limit may stop every attempt at a long search, so the next one must continue. After a restore, calls are held instead.
  // The cursors keep their time, which saves a request. A time that is too early only makes its readers more cautious.
  async function moveCursors(number: bigint) {
    if (number < final.number) await deps.store.moveCallScans(ids, chain.settings.id, { number, timeMs: start.timeMs })
  }
  const saveProgress = gap ? undefined : moveCursors
  const isComplete =
    from !== null &&
    (unseen <= final.number
      ? await searchBlocks(deps, chain, cursors, from, head.number, saveProgress)
      : (await searchBlocks(deps, chain, cursors, from, final.number, saveProgress)) &&
        (await searchBlocks(deps, chain, cursors, max(from, unseen), head.number)))
  if (isComplete) for (const cursor of cursors) tips(deps).set(keyOf(cursor), head.number)
  // Without a restore, history that stays unsearchable is skipped, so that newer calls are still found.
  if (isComplete || (!gap && start.timeMs < final.timeMs - MAX_CURSOR_AGE_MS)) {
    const to = from !== null && from > final.number + 1n ? { number: from - 1n, timeMs: start.timeMs } : final
    await deps.store.moveCallScans(ids, chain.settings.id, to)
  }
  if (!isComplete) return 'unsearchable'
  return isWaiting ? 'waiting' : 'complete'
}

/** Searches only the blocks since this process last did, and leaves the cursor where it is, so that it keeps sharing its requests. */
export async function scanNewestBlocks(deps: RuntimeDeps, chain: Chain, cursor: Cursor): Promise<void> {
  const tip = tips(deps).get(keyOf(cursor))
  if (tip === undefined || cursor.block === null) return void (await scanEvm(deps, chain, [cursor]))
  await searchBlocks(deps, chain, [cursor], max(cursor.block + 1n, tip - overlapOn(chain)), (await chain.head()).number)
}

/** Whether the RPC nodes are behind, or the original installation has left transactions in the pool whose reports are valid until `expiryMs`. */
async function mayShowMoreCalls(deps: RuntimeDeps, chain: Chain, expiryMs: number): Promise<boolean> {
  const { id } = chain.settings
  if ((await deps.findBehind?.(id, 'latest'))?.length) return true
  if (deps.clock.nowMs() > expiryMs) return false
  const pending = await pendingNonces(deps).once(id, () => chain.nonce(chain.relayer, 'pending'))
  return (await chain.nonce(chain.relayer, 'latest')) < pending
}

/** Returns false if no RPC node can search these blocks. A long search tells `saveProgress` up to which block it has stored the calls. */
async function searchBlocks(
  deps: RuntimeDeps,
  chain: Chain,
  cursors: readonly [Cursor, ...Cursor[]],
  from: bigint,
  to: bigint,
  saveProgress?: (block: bigint) => Promise<void>,
) {
  const { loop, loaded } = cursors[0]
  const filter = { anchor: anchorOf(loaded.terms, chain.settings), deployment: cursors.map(({ deploymentId }) => deploymentId) }
  let recordedCount = 0
  async function onProgress(found: LoggedDelivery[], block: bigint) {
    await recordDeliveries(deps, chain, cursors, found)
    recordedCount += found.length
    await saveProgress?.(block)
  }
  const events = await listDeliveries(chain, { ...filter, from, to, loop, onProgress: saveProgress && onProgress })
  if (events) await recordDeliveries(deps, chain, cursors, events.slice(recordedCount))
  return events !== null
}

/** Stores the unknown calls among an anchor’s events. It is idempotent. */
async function recordDeliveries(deps: RuntimeDeps, chain: Chain, cursors: readonly [Cursor, ...Cursor[]], events: LoggedDelivery[]) {
  const { loop } = cursors[0]
  const anchor = anchorOf(cursors[0].loaded.terms, chain.settings)
  for (const { loaded, deploymentId } of cursors) {
    const own = events.filter(({ deployment }) => deployment === deploymentId).filter(createCallFilter(deps, loaded))
    const calls = own.map((event) => ({
      ...event,
      async read() {
        markProgress(loop)
        const [call, block] = await Promise.all([readDeliveryCalldata(chain, { ...event, anchor }), chain.block(event.block)])
        const payload = call?.payload ?? null
        const isFeed = payload && (payload.startsWith(FEED_WRITE_SELECTOR) || decodeGroupWrite(payload))
        return isFeed ? null : { payload, bundle: call?.bundle, timeMs: block?.timeMs ?? deps.clock.nowMs() }
      },
    }))
    await recordUnknownCalls(deps, loaded, chain.settings.id, calls)
  }
}

/** A lost version may have had other slots, so an event counts as a call unless both its slot and its receiver fit an unguarded write. */
function createCallFilter({ catalogue }: RuntimeDeps, loaded: LoadedVersion): (event: DeliveryEvent) => boolean {
  const guarded = guardedWritesOf(catalogue, loaded)
  const contractOf = ({ node, slot }: (typeof guarded)[number]) =>
    ownEntryOf(loaded.terms.targets, node)?.[slot % 256]?.contract.toLowerCase()
  const receivers = new Set([SAFE_CALLS_ADDRESS, ...guarded.map(contractOf)])
  const others = new Map(
    policyOfVersion(catalogue, loaded).writes.flatMap((write) => (guarded.includes(write) ? [] : [[write.slot, contractOf(write)]])),
  )
  return ({ slot, receiver }) => !others.has(slot) || (receivers.has(receiver) && others.get(slot) !== receiver)
}
