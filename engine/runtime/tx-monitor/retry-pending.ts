// This file decides what happens to a nonce that is not mined: its transaction is rebroadcast, gets a higher fee, or is cancelled.
// A nonce is never given to another call, because even a rejected transaction may have reached a pool.

import { Fault } from '../../../bricks/kit'
import type { NonceRecord, StoredRejection } from '../../adapters/prisma/store'
import type { BlockRef, Chain, SettlementRecord, TxRecord } from '../../interfaces'
import { REACTIONS } from '../../protocol/settle/rejections/classes'
import type { RuntimeDeps } from '../deps'
import { isOnlyWaiting, MAX_UNMINED_MS } from '../relayer/blocking-nonces'
import { isPricedOut, isWorthRaising, markBroadcast, signCancellation, signWithHigherFee } from '../relayer/raise-fee'
import { currentTransaction, isEmptyTransfer, offerToNodes, recordBroadcast, sendAgain } from '../relayer/send'

/** The interval at which a pending transaction is rebroadcast, in ms. A node may have dropped it from its mempool. */
export const rebroadcastIntervalMs = ({ settings: { local, blockTimeMs } }: Chain): number =>
  local ? 3_000 : Math.max(3 * blockTimeMs, 15_000)
/** The first rejected transaction of an account blocks all later ones, so it is retried sooner. The interval grows with the rejection’s age. */
const rejectedRetryMs = (ageMs: number): number => Math.max(3_000, ageMs / 10)
/** How long a transaction may block later ones while the nodes reject it. */
const MAX_REJECTED_MS = 60_000
/** Unless a node objects to the transaction itself, it is not cancelled before it has been next in line for this long. */
const MIN_AWAITED_MS = 60_000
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
  /** Whether the nodes reject an earlier nonce, or have rejected one until this very check. */
  earlier: 'accepted' | 'rejected' | 'just_accepted'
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
  const isOnlySigned = settlement?.status === 'signed' && !record.rejection && record.cancelledMs === null
  const rejectedMs =
    record.rejection && position.earlier !== 'rejected' ? deps.clock.nowMs() - record.rejection.sinceMs : Number.POSITIVE_INFINITY
  const intervalMs = Math.min(rejectedRetryMs(rejectedMs), rebroadcastIntervalMs(chain))
  // A sequencer without a pool takes a backlog only in order, so the backlog follows its first transaction at once.
  if (record.rejection && position.earlier === 'just_accepted') return replaceOrResend(deps, chain, pending, current, position)
  // Another process may be about to broadcast a transaction that is signed but not yet sent. Wait one second before broadcasting it here.
  if (sentMs === undefined) recordBroadcast(deps, current.hash, isOnlySigned ? nowMs - intervalMs + 1_000 : nowMs)
  else if (nowMs - sentMs > intervalMs) return replaceOrResend(deps, chain, pending, current, position)
  else if (isOnlySigned && nowMs - sentMs > MARK_BROADCAST_AFTER_MS) await markBroadcast(deps, settlement, current.hash)
  return record.rejection
}

/** Broadcasts one of a nonce’s transactions, and records a settlement’s new hash. Returns the rejection, if there is one. */
export async function resend(deps: RuntimeDeps, chain: Chain, { record, settlement }: Omit<PendingNonce, 'signed'>, tx: TxRecord) {
  const { accepted, rejection } = await sendAgain(deps, chain, tx, record.rejection)
  const isNews = accepted && settlement && (settlement.status === 'signed' || settlement.txHash !== accepted.hash)
  if (isNews && !isEmptyTransfer(accepted)) await markBroadcast(deps, settlement, accepted.hash)
  return rejection
}

/** Gives up a nonce’s call for good, and broadcasts the empty transfer that takes its place. */
export async function cancel(deps: RuntimeDeps, chain: Chain, pending: PendingNonce, head: BlockRef, reason: string | null) {
  const transfer = await signCancellation(deps, chain, pending.record, pending.signed, head)
  await deps.store.cancelNonce(pending.record, deps.clock.nowMs(), reason)
  return resend(deps, chain, pending, transfer)
}

async function replaceOrResend(deps: RuntimeDeps, chain: Chain, pending: PendingNonce, current: TxRecord, position: QueuePosition) {
  const { record, settlement } = pending
  const { head, awaited } = position
  const bumpAfter = BigInt(deps.timeouts.bumpAfterBlocks)
  const isOld = head.number - current.signedAtBlock > bumpAfter
  const isCall = !isEmptyTransfer(current)
  const isExpired = settlement !== null && deps.clock.nowMs() >= settlement.validUntilMs
  let rejection: StoredRejection | null
  let failure: { error: unknown } | undefined
  try {
    if (isCall && (record.cancelledMs !== null || (isExpired && (isOld || record.rejection))))
      return await cancel(deps, chain, pending, head, record.rejection?.message ?? null)
    // A transaction that is behind others may only be waiting for them, unless it offers less than the market price.
    const isLate = isOld && (awaited.blocks > bumpAfter || (await isPricedOut(deps, chain, current)))
    const isRaised = isLate && (await isWorthRaising(deps, chain, record, current))
    rejection = await resend(deps, chain, pending, isRaised ? await signWithHigherFee(deps, chain, record, current, head) : current)
  } catch (error) {
    // If no replacement can be signed, for example at the max gas price, rebroadcast anyway: a dropped transaction blocks every later nonce.
    failure = { error }
    rejection = await resend(deps, chain, pending, current)
  }
  const reason = isCall ? reasonToCancel(deps, chain, record, rejection, position) : null
  if (reason !== null) return tryCancel(deps, chain, { ...record, rejection }, head, reason)
  if (failure && !rejection) throw failure.error
  return rejection
}

/** Returns why a call must give way to the transactions behind it, or null if it may wait. */
function reasonToCancel(
  { clock, timeouts }: RuntimeDeps,
  { settings }: Chain,
  { createdMs, rejection: before }: NonceRecord,
  rejection: StoredRejection | null,
  { awaited, earlier, later }: QueuePosition,
): string | null {
  // The rejection’s age may come from an outage, so a single objection to the transaction does not count.
  const isObjectedTo = [before, rejection].every((one) => one && REACTIONS[one.class].about === 'transaction')
  const isAwaited = awaited.ms >= MIN_AWAITED_MS
  const isBlocking =
    rejection && earlier !== 'rejected' && clock.nowMs() - rejection.sinceMs >= MAX_REJECTED_MS && (isObjectedTo || isAwaited)
  // A later transaction that is rejected for reasons of its own gains nothing, as when a fee spike hits them all.
  if (isBlocking && later().some(isOnlyWaiting)) return rejection.message
  const isOverdue = clock.nowMs() - createdMs >= MAX_UNMINED_MS && isAwaited && awaited.blocks > timeouts.bumpAfterBlocks
  if (!isOverdue || later().length === 0) return null
  return (
    rejection?.message ??
    `${settings.name} did not mine a transaction within ${MAX_UNMINED_MS / 60_000} minutes, although a node accepted it.`
  )
}

/**
 * Cancels a call only if a node accepts the empty transfer. Otherwise the fault is not this call’s, and cancelling it would cost gas and its
 * place in the order for nothing. Returns the rejection that applies to the nonce afterwards.
 */
async function tryCancel(deps: RuntimeDeps, chain: Chain, record: NonceRecord, head: BlockRef, reason: string) {
  const { store, clock } = deps
  // This throws while the base fee is above the max gas price, when a pool would accept a transfer that cannot be mined either.
  await chain.offer()
  const signed = await store.transactions(record.chain, record.address, [record.nonce])
  const { rejection } = await offerToNodes(deps, chain, await signCancellation(deps, chain, record, signed, head), record.rejection)
  if (rejection && record.rejection) return record.rejection
  if (rejection)
    throw new Fault('transaction_refused', `Its cancellation failed. ${rejection.message}`, { remedy: rejection.remedy, retry: true })
  await store.cancelNonce(record, clock.nowMs(), reason)
  await store.setRejection(record, null)
  deps.log(`Nonce ${record.nonce} is cancelled, because it blocks later transactions. ${reason}`, { chain: record.chain })
  return null
}
