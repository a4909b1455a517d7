// This file tracks the relayer’s pending transactions until they are mined, and decides when to rebroadcast one or to call `raiseFee`.

import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { NonceRecord } from '../../adapters/prisma/store'
import type { BlockRef, Chain, Receipt, SettlementRecord, TxRecord } from '../../interfaces'
import type { RuntimeDeps } from '../deps'
import { isWorthRaising, markBroadcast, raiseFee, type StuckTransaction } from '../relayer/raise-fee'
import { lowerAddress, recordBroadcast, send } from '../relayer/relay'
import { advanceRun } from '../runs/advance'
import { setDelayReason } from './chain-incidents'
import { recordReceipt } from './record-receipt'
import { findFinalBlocks } from './watch-finality'

/** The interval at which a pending transaction is rebroadcast, in ms. A node may have dropped it from its mempool. */
export const rebroadcastIntervalMs = ({ settings: { local, blockTimeMs } }: Chain): number =>
  local ? 3_000 : Math.max(3 * blockTimeMs, 15_000)
/**
 * A node can count a nonce as used before it serves the receipt. Only after this many ms without a receipt is the nonce considered spent by
 * a transaction that this installation did not send.
 */
const missingReceiptTimeoutMs = ({ settings: { local } }: Chain): number => (local ? 15_000 : 120_000)

/** A settlement that is still pending after this long is marked `broadcast`. Most are mined sooner, which saves that write. */
const MARK_BROADCAST_AFTER_MS = 500

const missingSince = new Map<string, number>()

/** The pending work on one chain: the relayer’s unmined nonces and the settlements that are not final. */
export interface PendingTransactions {
  nonces: readonly NonceRecord[]
  /** All settlements that are not final, including those that belong to `nonces`. */
  settlements: readonly SettlementRecord[]
}

/** The result of checking an account’s pending nonces. */
interface NonceCheck {
  pendingCount: number
  /** Whether the chain lacks an earlier nonce that is stored as mined. Either the node lags, or a reorg has dropped that transaction. */
  hasGap: boolean
}

/**
 * Checks each pending nonce of the relayer: records the receipt if it was mined, and otherwise rebroadcasts the transaction or raises its
 * fee (see `sendOrRaise`).
 */
export async function watchNonces(
  deps: RuntimeDeps,
  chain: Chain,
  head: BlockRef,
  { nonces: open, settlements }: PendingTransactions,
): Promise<NonceCheck> {
  const { id } = chain.settings
  const address = lowerAddress(chain.relayer)
  if (open.length === 0 || !shouldCheckNonces(chain, head, deps.clock.monotonicMs())) return { pendingCount: open.length, hasGap: false }
  const [mined, transactions] = await Promise.all([
    chain.nonce(address, 'latest'),
    deps.store.transactions(
      id,
      address,
      open.map(({ nonce }) => nonce),
    ),
  ])
  const awaitedBlocks = countBlocksNextInLine(chain, mined, head)
  const settlementByNonce = new Map(settlements.filter(({ account }) => account === address).map((one) => [one.nonce, one]))
  const transactionsByNonce = new Map(open.map(({ nonce }): [number, TxRecord[]] => [nonce, []]))
  for (const tx of transactions) transactionsByNonce.get(tx.nonce)?.push(tx)
  const lookups = open.map(async ({ nonce }) => (nonce < mined ? findReceipt(chain, transactionsByNonce.get(nonce) ?? []) : null))
  const finalBlocks = Promise.allSettled(lookups).then((results) => {
    const receipts = results.flatMap((result) => (result.status === 'fulfilled' && result.value ? [result.value] : []))
    return findFinalBlocks(chain, head, settlementByNonce.size > 0 ? receipts : [])
  })
  const checkNonce = async (record: NonceRecord, receipt: Receipt | null | undefined): Promise<boolean> => {
    const settlement = settlementByNonce.get(record.nonce) ?? null
    if (receipt) {
      missingSince.delete(keyOf(record))
      await recordReceipt(deps, chain, record, settlement, { ...receipt, isFinal: (await finalBlocks).has(receipt.blockHash) })
    } else if (record.nonce < mined) await handleMissingReceipt(deps, chain, record, settlement)
    else {
      const position = { head, awaitedBlocks: record.nonce === mined ? awaitedBlocks : 0n }
      await retryPending(deps, chain, record, settlement, transactionsByNonce.get(record.nonce) ?? [], position)
    }
    return !receipt
  }
  const stillPending = await Promise.all(
    open.map(async (record, index) => {
      try {
        return await checkNonce(record, await lookups[index])
      } catch (error) {
        // An error with one nonce must not block the others.
        const fault = Fault.from(error)
        deps.log(`Nonce ${record.nonce} on ${id}: ${fault.message}`, { chain: id })
        const settlement = settlementByNonce.get(record.nonce)
        if (settlement) await setDelayReason(deps, settlement.run, fault)
        return true
      }
    }),
  )
  return { pendingCount: stillPending.filter(Boolean).length, hasGap: open.every(({ nonce }) => nonce > mined) }
}

const lastChecks = new WeakMap<Chain, { hash: Hex; atMs: number }>()

/**
 * Whether checking the nonces is worthwhile. Nothing is mined without a new block, so a non-local chain is skipped until its head changes
 * or the rebroadcast interval has passed.
 */
function shouldCheckNonces(chain: Chain, { hash }: BlockRef, atMs: number): boolean {
  const last = lastChecks.get(chain)
  if (!chain.settings.local && last?.hash === hash && atMs - last.atMs < rebroadcastIntervalMs(chain)) return false
  lastChecks.set(chain, { hash, atMs })
  return true
}

async function findReceipt(chain: Chain, sent: readonly TxRecord[]): Promise<Receipt | null> {
  for (const { hash } of sent.toReversed()) {
    const receipt = await chain.receipt(hash)
    if (receipt) return receipt
  }
  return null
}

const keyOf = ({ chain, address, nonce }: NonceRecord): string => `${chain}/${address}/${nonce}`

async function handleMissingReceipt(deps: RuntimeDeps, chain: Chain, record: NonceRecord, settlement: SettlementRecord | null) {
  const key = keyOf(record)
  const since = missingSince.get(key) ?? deps.clock.monotonicMs()
  missingSince.set(key, since)
  if (deps.clock.monotonicMs() - since < missingReceiptTimeoutMs(chain)) return
  deps.log(
    `Nonce ${record.nonce} of ${record.address} on ${record.chain} was spent by a transaction that is not ours. Do not use this key anywhere else.`,
  )
  missingSince.delete(key)
  if (settlement) {
    const { run, slot } = settlement
    const change = { settlement: { slot, from: ['signed', 'broadcast'], status: 'reverted' }, wakeMs: deps.clock.nowMs() } as const
    await advanceRun(deps, { run, from: ['settling'], ...change })
  }
  await deps.store.markNonce({ ...record, status: 'abandoned' })
}

interface QueuePosition {
  head: BlockRef
  /** For how many blocks this nonce has been the account’s next one to be mined; 0 while an earlier nonce is pending. */
  awaitedBlocks: bigint
}

const nextInLine = new WeakMap<Chain, { nonce: number; since: bigint }>()

/** Counts the blocks since nonce `next` was first seen to be next in line. Blocks spent waiting for earlier nonces do not count. */
function countBlocksNextInLine(chain: Chain, next: number, head: BlockRef): bigint {
  const known = nextInLine.get(chain)
  if (known?.nonce === next && known.since <= head.number) return head.number - known.since
  nextInLine.set(chain, { nonce: next, since: head.number })
  return 0n
}

async function retryPending(
  deps: RuntimeDeps,
  chain: Chain,
  record: NonceRecord,
  settlement: SettlementRecord | null,
  sent: readonly TxRecord[],
  position: QueuePosition,
) {
  const newest = sent.at(-1)
  if (!newest) return
  const nowMs = deps.clock.monotonicMs()
  const sentMs = deps.sent.get(newest.hash)
  const isOnlySigned = settlement?.status === 'signed'
  const intervalMs = rebroadcastIntervalMs(chain)
  // Another process may be about to broadcast a transaction that is signed but not yet sent. Wait one second before broadcasting it here.
  if (sentMs === undefined) return recordBroadcast(deps, newest.hash, isOnlySigned ? nowMs - intervalMs + 1_000 : nowMs)
  if (nowMs - sentMs > intervalMs && (await sendOrRaise(deps, chain, { record, newest, settlement }, position)) === 'raised') return
  if (isOnlySigned && nowMs - sentMs > MARK_BROADCAST_AFTER_MS) await markBroadcast(deps, settlement, newest.hash)
}

/**
 * Decides when fees are raised: calls `raiseFee` if the transaction has been next in line, and has not been replaced, for more than
 * `bumpAfterBlocks` blocks and a higher fee can help. Otherwise rebroadcasts it unchanged.
 */
async function sendOrRaise(
  deps: RuntimeDeps,
  chain: Chain,
  stuck: StuckTransaction,
  { head, awaitedBlocks }: QueuePosition,
): Promise<'sent' | 'raised'> {
  const bumpAfter = BigInt(deps.timeouts.bumpAfterBlocks)
  const isLate = awaitedBlocks > bumpAfter && head.number - stuck.newest.signedAtBlock > bumpAfter
  try {
    if (isLate && (await isWorthRaising(deps, chain, stuck))) return await raiseFee(deps, chain, stuck, head).then(() => 'raised')
  } catch (error) {
    // If the fee cannot be raised, for example at the fee cap, rebroadcast anyway: a dropped transaction blocks every later nonce.
    await send(deps, chain, stuck.newest)
    throw error
  }
  await send(deps, chain, stuck.newest)
  return 'sent'
}
