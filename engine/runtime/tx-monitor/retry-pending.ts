// This file decides what happens to a nonce that is not mined: its transaction is rebroadcast, gets a higher fee, or is cancelled.
// A nonce is never given to another call, because even a rejected transaction may have reached a pool.

import type { NonceRecord, StoredRejection } from '../../adapters/prisma/store'
import type { BlockRef, Chain, SettlementRecord, TxRecord } from '../../interfaces'
import { mayFollowFromGap } from '../../protocol/settle/rejections/rejected'
import type { RuntimeDeps } from '../deps'
import { isWorthRaising, markBroadcast, signCancellation, signWithHigherFee } from '../relayer/raise-fee'
import { currentTransaction, isEmptyTransfer, offerToNodes, recordBroadcast, send } from '../relayer/send'

/** The interval at which a pending transaction is rebroadcast, in ms. A node may have dropped it from its mempool. */
export const rebroadcastIntervalMs = ({ settings: { local, blockTimeMs } }: Chain): number =>
  local ? 3_000 : Math.max(3 * blockTimeMs, 15_000)
/** The first rejected transaction of an account blocks all later ones, so it is retried sooner. */
const REJECTED_RETRY_MS = 3_000
/** How long a transaction may block later ones while the nodes reject it. */
const MAX_REJECTED_MS = 60_000
/** How long any other transaction may stay unmined while later ones wait. It must also have been next in line for `MAX_REJECTED_MS`. */
const MAX_UNMINED_MS = 600_000
/** A settlement that is still pending after this long is marked `broadcast`. Most are mined sooner, which saves that write. */
const MARK_BROADCAST_AFTER_MS = 500

/** A nonce that is not mined, with all transactions that were signed for it, oldest first. */
export interface PendingNonce {
  record: NonceRecord
  signed: readonly TxRecord[]
  settlement: SettlementRecord | null
}

/** Where a pending nonce stands among the others of its account. */
export interface QueuePosition {
  head: BlockRef
  /** For how long this nonce has been the account’s next one to be mined. Both are 0 while an earlier nonce is pending. */
  awaited: { blocks: bigint; ms: number }
  /** Whether the nodes reject an earlier nonce. */
  isBehindRejected: boolean
  /** Returns the account’s later pending nonces. */
  later(): readonly NonceRecord[]
}

/** Retries a pending nonce if that is due, and returns the rejection that applies to it afterwards. */
export async function retryPending(deps: RuntimeDeps, chain: Chain, pending: PendingNonce, position: QueuePosition) {
  const { record, settlement } = pending
  const current = currentTransaction(record, pending.signed)
  if (!current) return null
  const nowMs = deps.clock.monotonicMs()
  const sentMs = deps.sent.get(current.hash)
  const isOnlySigned = settlement?.status === 'signed' && !record.rejection && !record.isCancelled
  const intervalMs = record.rejection && !position.isBehindRejected ? REJECTED_RETRY_MS : rebroadcastIntervalMs(chain)
  // Another process may be about to broadcast a transaction that is signed but not yet sent. Wait one second before broadcasting it here.
  if (sentMs === undefined) recordBroadcast(deps, current.hash, isOnlySigned ? nowMs - intervalMs + 1_000 : nowMs)
  else if (nowMs - sentMs > intervalMs) return replaceOrResend(deps, chain, pending, current, position)
  else if (isOnlySigned && nowMs - sentMs > MARK_BROADCAST_AFTER_MS) await markBroadcast(deps, settlement, current.hash)
  return record.rejection
}

/** Broadcasts one of a nonce’s transactions, and records a settlement’s new hash. Returns the rejection, if there is one. */
export async function resend(deps: RuntimeDeps, chain: Chain, { record, settlement }: Omit<PendingNonce, 'signed'>, tx: TxRecord) {
  const { accepted, rejection } = await send(deps, chain, tx, record.rejection)
  const isNews = accepted && settlement && (settlement.status === 'signed' || settlement.txHash !== accepted.hash)
  if (isNews && !isEmptyTransfer(accepted)) await markBroadcast(deps, settlement, accepted.hash)
  return rejection
}

/** Gives up a nonce’s call for good, and broadcasts the empty transfer that takes its place. */
export async function cancel(deps: RuntimeDeps, chain: Chain, pending: PendingNonce, head: BlockRef, reason: string | null) {
  await deps.store.cancelNonce(pending.record, deps.clock.nowMs(), reason)
  return resend(deps, chain, pending, await signCancellation(deps, chain, pending.record, pending.signed, head))
}

async function replaceOrResend(deps: RuntimeDeps, chain: Chain, pending: PendingNonce, current: TxRecord, position: QueuePosition) {
  const { record, settlement } = pending
  const { head, awaited } = position
  const bumpAfter = BigInt(deps.timeouts.bumpAfterBlocks)
  const isLate = awaited.blocks > bumpAfter && head.number - current.signedAtBlock > bumpAfter
  const isCall = !isEmptyTransfer(current)
  const isExpired = settlement !== null && deps.clock.nowMs() >= settlement.validUntilMs
  // Only an underpriced transaction gains from a higher fee. Any other rejection would be the same, or worse.
  const mayRaise = isLate && (!record.rejection || ['fee_too_low', 'replacement_underpriced'].includes(record.rejection.class))
  let rejection: StoredRejection | null
  let failure: { error: unknown } | undefined
  try {
    if (isCall && (record.isCancelled || (isExpired && (isLate || record.rejection))))
      return await cancel(deps, chain, pending, head, record.rejection?.message ?? null)
    const isRaised = mayRaise && (await isWorthRaising(deps, chain, current))
    rejection = await resend(deps, chain, pending, isRaised ? await signWithHigherFee(deps, chain, record, current, head) : current)
  } catch (error) {
    // If no replacement can be signed, for example at the max gas price, rebroadcast anyway: a dropped transaction blocks every later nonce.
    failure = { error }
    rejection = await resend(deps, chain, pending, current)
  }
  const reason = isCall ? reasonToCancel(deps, chain, record, rejection, position) : null
  if (reason !== null && (await tryCancel(deps, chain, record, head, reason))) return null
  if (failure && !rejection) throw failure.error
  return rejection
}

/** Returns why a call must give way to the transactions behind it, or null if it may wait. */
function reasonToCancel(
  { clock, timeouts }: RuntimeDeps,
  { settings }: Chain,
  { createdMs }: NonceRecord,
  rejection: StoredRejection | null,
  { awaited, isBehindRejected, later }: QueuePosition,
): string | null {
  // These rejections are about the nonce, so they apply to an empty transfer too.
  if (rejection?.class === 'nonce_gap' || rejection?.class === 'nonce_used') return null
  // A later transaction that is rejected for reasons of its own gains nothing, as when a fee spike hits them all.
  const isInTheWay = () => later().some((one) => !one.rejection || mayFollowFromGap(one.rejection.class))
  if (rejection && !isBehindRejected && clock.nowMs() - rejection.sinceMs >= MAX_REJECTED_MS && isInTheWay()) return rejection.message
  const isOverdue =
    clock.nowMs() - createdMs >= MAX_UNMINED_MS && awaited.ms >= MAX_REJECTED_MS && awaited.blocks > timeouts.bumpAfterBlocks
  if (!isOverdue || later().length === 0) return null
  return (
    rejection?.message ??
    `${settings.name} did not mine a transaction within ${MAX_UNMINED_MS / 60_000} minutes, although a node accepted it.`
  )
}

/**
 * Cancels a call only if a node accepts the empty transfer. Otherwise the fault is not this call’s, and cancelling it would cost gas and its
 * place in the order for nothing.
 */
async function tryCancel(deps: RuntimeDeps, chain: Chain, record: NonceRecord, head: BlockRef, reason: string): Promise<boolean> {
  const { store, clock } = deps
  const signed = await store.transactions(record.chain, record.address, [record.nonce])
  const { accepted } = await offerToNodes(deps, chain, await signCancellation(deps, chain, record, signed, head))
  if (!accepted) return false
  await store.cancelNonce(record, clock.nowMs(), reason)
  await store.setRejection(record, null)
  deps.log(`Nonce ${record.nonce} is cancelled, because it blocks later transactions. ${reason}`, { chain: record.chain })
  return true
}
