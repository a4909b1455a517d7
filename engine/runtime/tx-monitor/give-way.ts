// This file decides when a pending call must give way to the transactions behind it. The long limits apply once to a deployment: after its
// first cancellation it is a blocker (relayer/blockers.ts), whose transactions get about a block.

import type { Blocker, NonceRecord, StoredRejection } from '../../adapters/prisma/store'
import type { BlockRef, Chain, TxRecord } from '../../interfaces'
import { REACTIONS } from '../../protocol/settle/rejections/classes'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import { blockersOn } from '../relayer/blockers'
import { isOnlyWaiting, MAX_UNMINED_MS } from '../relayer/blocking-nonces'
import { isPricedOut } from '../relayer/raise-fee'

/** How long a transaction may block later ones while the nodes reject it. */
const MAX_REJECTED_MS = 60_000
/** A transaction that a node holds, or rejects only for the node’s own state, may be next in line for this long. */
const MIN_AWAITED_MS = 60_000
/** A transaction that its node does not know may be next in line for this long. It may be in a private pool, which nodes do not show. */
const MAX_UNKNOWN = { ms: 30_000, blocks: 3n }
/** A raised fee gets this many blocks to take effect. */
const BLOCKS_AFTER_RAISE = 4n
/** A transaction may arrive too late for the next block, so it has only been passed over after this many. */
export const PASSED_OVER_BLOCKS = 2n

/** The position of a pending nonce among the others of its account. */
export interface QueuePosition {
  head: BlockRef
  /** For how long this nonce has been the account’s next one to be mined. Both are 0 while an earlier nonce is pending. */
  awaited: { blocks: bigint; ms: number }
  isNext: boolean
  /** Whether the nodes reject an earlier nonce, or have rejected one until this very check. */
  earlier: 'accepted' | 'rejected' | 'just_accepted'
  /** Returns the account’s later pending nonces. */
  later(): readonly NonceRecord[]
}

const holdsUpOthers = ({ deployment }: NonceRecord, { later }: QueuePosition): boolean =>
  later().some((one) => one.deployment !== deployment && one.cancelledMs === null && isOnlyWaiting(one))

/** Returns the blocker whose call has this nonce, if another deployment waits behind it. */
export async function findBlocker(deps: RuntimeDeps, chain: Chain, record: NonceRecord, position: QueuePosition) {
  const blocker = (await blockersOn(deps, chain)).find(({ deployment }) => deployment === record.deployment)
  return blocker && record.cancelledMs === null && holdsUpOthers(record, position) ? blocker : undefined
}

/** A call that has just been broadcast again. `record` and `previous` are from before that, and `rejection` is its result. */
interface Rebroadcast {
  record: NonceRecord
  previous: TxRecord
  rejection: StoredRejection | null
}

/** Returns why a call must give way to the transactions behind it, or null if it may wait. @throws {Fault} if a request fails. */
export async function reasonToCancel(deps: RuntimeDeps, chain: Chain, call: Rebroadcast, position: QueuePosition): Promise<string | null> {
  const { record, rejection } = call
  const { awaited, isNext, earlier, later } = position
  const nowMs = deps.clock.nowMs()
  const blocker = await findBlocker(deps, chain, record, position)
  // The rejection’s age may come from an outage, so a single objection to the transaction does not count.
  const isObjectedTo = [record.rejection, rejection].every((one) => one && REACTIONS[one.class].about === 'transaction')
  const isAwaited = awaited.ms >= MIN_AWAITED_MS
  if (rejection && earlier !== 'rejected') {
    const isDue = blocker ? isObjectedTo || isNext : nowMs - rejection.sinceMs >= MAX_REJECTED_MS && (isObjectedTo || isAwaited)
    // A later transaction that is rejected for reasons of its own gains nothing, as when a fee spike hits them all.
    if (isDue && later().some(isOnlyWaiting)) return rejection.message
  }
  const isOverdue = nowMs - record.createdMs >= MAX_UNMINED_MS && isAwaited && awaited.blocks > deps.timeouts.bumpAfterBlocks
  if (isOverdue && later().length > 0) return rejection?.message ?? describeUnmined(chain)
  return !rejection && (isNext || blocker) ? explainPassedOver(deps, chain, call, position, blocker) : null
}

/** When each nonce was last seen rejected or below the market price. Until then, that explained why it was not mined. */
const lastExcused = createLruCachePerDeps<{ block: bigint; ms: number }>(1_000)

/** Judges a call that a node accepts. Within its own deployment it keeps its place, because later calls may depend on it. */
async function explainPassedOver(
  deps: RuntimeDeps,
  chain: Chain,
  { record, previous }: Rebroadcast,
  position: QueuePosition,
  blocker: Blocker | undefined,
): Promise<string | null> {
  const { head, awaited } = position
  const key = `${record.chain}/${record.address}/${record.nonce}`
  const nowMs = deps.clock.monotonicMs()
  if (record.rejection || (await isPricedOut(deps, chain, previous))) {
    lastExcused(deps).set(key, { block: head.number, ms: nowMs })
    return null
  }
  if (!holdsUpOthers(record, position)) return null
  const excused = lastExcused(deps).get(key)
  const waited = excused && nowMs - excused.ms < awaited.ms ? { blocks: head.number - excused.block, ms: nowMs - excused.ms } : awaited
  const shouldBeKnown = blocker ? head.number > previous.signedAtBlock : waited.ms >= MAX_UNKNOWN.ms && waited.blocks >= MAX_UNKNOWN.blocks
  if (shouldBeKnown && !(await isKnown(deps, chain, record)))
    return `An RPC node of ${chain.settings.name} accepted a transaction, but does not know it, and it was not mined.`
  // After two cancellations, a blocker’s whole backlog goes at once. Otherwise each of its transactions would cost the others some blocks.
  const isWithheld = blocker
    ? waited.blocks >= PASSED_OVER_BLOCKS || (blocker.cancellations > 1 && !blocker.hasRecovered && record.createdMs < blocker.cancelledMs)
    : waited.ms >= MIN_AWAITED_MS && waited.blocks > BigInt(deps.timeouts.bumpAfterBlocks) + BLOCKS_AFTER_RAISE
  return isWithheld ? describeUnmined(chain) : null
}

const describeUnmined = ({ settings }: Chain) => `${settings.name} did not mine a transaction, although a node accepted it.`

/** Whether the node has any of a nonce’s transactions, in its pool or in a block. */
async function isKnown({ store }: RuntimeDeps, chain: Chain, { chain: id, address, nonce }: NonceRecord): Promise<boolean> {
  // A node that is still indexing rejects the lookup, which proves nothing.
  for (const { hash } of (await store.transactions(id, address, [nonce])).toReversed())
    if ((await chain.transaction(hash).catch(() => undefined)) !== null) return true
  return false
}
