// This file tracks the relayer’s pending transactions until they are mined.

import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { NonceRecord } from '../../adapters/prisma/store'
import type { BlockRef, Chain, Receipt, SettlementRecord, TxRecord } from '../../interfaces'
import type { RuntimeDeps } from '../deps'
import { lowerAddress } from '../relayer/relay'
import { advanceRun } from '../runs/advance'
import type { QueuePosition } from './give-way'
import { recordReceipt } from './record-receipt'
import { rebroadcastIntervalMs, retryPending } from './retry-pending'
import { type CheckedNonce, showDelays } from './show-delays'
import { findFinalBlocks } from './watch-finality'

/**
 * A node can count a nonce as used before it serves the receipt. Only after this many ms without a receipt is the nonce considered spent by
 * a transaction that this installation did not send.
 */
const missingReceiptTimeoutMs = ({ settings: { local } }: Chain): number => (local ? 15_000 : 120_000)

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

/** Checks each pending nonce of the relayer: records the receipt if it was mined, and otherwise retries it (see `retryPending`). */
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
  const awaited = measureNextInLine(chain, mined, head, deps.clock.monotonicMs())
  const settlementByNonce = new Map(settlements.filter(({ account }) => account === address).map((one) => [one.nonce, one]))
  const transactionsByNonce = new Map(open.map(({ nonce }): [number, TxRecord[]] => [nonce, []]))
  for (const tx of transactions) transactionsByNonce.get(tx.nonce)?.push(tx)
  const lookups = open.map(async ({ nonce }) => (nonce < mined ? findReceipt(chain, transactionsByNonce.get(nonce) ?? []) : null))
  const finalBlocks = Promise.allSettled(lookups).then((results) => {
    const receipts = results.flatMap((result) => (result.status === 'fulfilled' && result.value ? [result.value] : []))
    return findFinalBlocks(chain, head, settlementByNonce.size > 0 ? receipts : [])
  })
  async function checkNonce(record: NonceRecord, index: number, earlier: QueuePosition['earlier']): Promise<CheckedNonce | null> {
    const { nonce, createdMs } = record
    const pending = { record, signed: transactionsByNonce.get(nonce) ?? [], settlement: settlementByNonce.get(nonce) ?? null }
    const checked = { nonce, createdMs, settlement: pending.settlement, rejection: nonce < mined ? null : record.rejection }
    try {
      const receipt = await lookups[index]
      if (receipt) {
        missingSince.delete(keyOf(record))
        await recordReceipt(deps, chain, pending, { ...receipt, isFinal: (await finalBlocks).has(receipt.blockHash) })
        return null
      }
      if (nonce < mined) return await handleMissingReceipt(deps, chain, record, pending.settlement).then(() => checked)
      const isNext = nonce === mined
      const position = { head, isNext, awaited: isNext ? awaited : NOT_AWAITED, earlier, later: () => open.slice(index + 1) }
      return { ...checked, rejection: await retryPending(deps, chain, pending, position) }
    } catch (error) {
      // An error with one nonce must not block the others.
      const fault = Fault.from(error)
      deps.log(`Nonce ${nonce} on ${id}: ${fault.message}`, { chain: id })
      return { ...checked, fault }
    }
  }
  // Rejected nonces are retried one after another until one is rejected again, because some sequencers only accept them in order.
  let earlier = Promise.resolve<QueuePosition['earlier']>('accepted')
  const checks = open.map((record, index) => {
    const check = earlier.then((state) => checkNonce(record, index, state))
    if (record.rejection && record.nonce >= mined)
      earlier = earlier.then(async (state) => (state === 'rejected' || (await check)?.rejection ? 'rejected' : 'just_accepted'))
    return check
  })
  const stillPending = (await Promise.all(checks)).filter((one) => one !== null)
  await showDelays(deps, chain, stillPending)
  return { pendingCount: stillPending.length, hasGap: open.every(({ nonce }) => nonce > mined) }
}

const NOT_AWAITED = { blocks: 0n, ms: 0 }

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

const nextInLine = new WeakMap<Chain, { nonce: number; sinceBlock: bigint; sinceMs: number; seenMs: number }>()

/** A longer pause between two checks means that the nodes or the database were down, which is not the transaction’s fault. */
const MAX_CHECK_GAP_MS = 60_000

/** Measures for how long nonce `next` has been next in line. Time spent waiting for earlier nonces does not count. */
function measureNextInLine(chain: Chain, next: number, head: BlockRef, nowMs: number): QueuePosition['awaited'] {
  const known = nextInLine.get(chain)
  const isSame = known?.nonce === next && known.sinceBlock <= head.number
  const sinceBlock = isSame ? known.sinceBlock : head.number
  const sinceMs = isSame && nowMs - known.seenMs <= MAX_CHECK_GAP_MS + chain.settings.blockTimeMs ? known.sinceMs : nowMs
  nextInLine.set(chain, { nonce: next, sinceBlock, sinceMs, seenMs: nowMs })
  return { blocks: head.number - sinceBlock, ms: nowMs - sinceMs }
}
