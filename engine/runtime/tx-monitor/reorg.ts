import { Fault } from '../../../bricks/kit'
import type { NonceRecord } from '../../adapters/prisma/store'
import type { BlockRef, Chain, SettlementRecord, TxRecord } from '../../interfaces'
import { markProgress } from '../async/stuck-loops'
import type { RuntimeDeps } from '../deps'
import { openAccount } from '../relayer/open-account'
import { lowerAddress } from '../relayer/relay'
import { currentTransaction, recordBroadcast } from '../relayer/send'
import { advanceRun } from '../runs/advance'
import { invalidateReadyTargets } from '../signer-sets/ensure-target'
import { invalidateSeals } from '../signer-sets/epoch'
import { resend } from './retry-pending'
import { hasInstantFinality } from './watch-pace'

const PAGE_SIZE = 20

/**
 * Whether the RPC node may lag behind the chain, so that a missing block is no evidence of a reorg. A public RPC URL is usually
 * load-balanced over many nodes, and some of them are behind.
 */
export const nodeMayLag = ({ settings }: Chain): boolean => !settings.local && !hasInstantFinality(settings)

/** Invalidates everything that an engine caches about the state of chains. */
function invalidateChainCaches(deps: RuntimeDeps): void {
  invalidateReadyTargets(deps)
  invalidateSeals(deps)
}

/** Invalidates this engine’s caches whenever any engine detects a reorg, because only one of them monitors a chain. Returns how to stop. */
export const listenForReorgs = (deps: RuntimeDeps): Promise<() => Promise<void>> =>
  deps.store.listen('phat_reorgs', () => invalidateChainCaches(deps))

/**
 * Detects a reorg and recovers from it. Compares the transactions stored as mined with the chain, newest first, until one’s block hash
 * still matches. Those that were dropped are reopened, and all open transactions are rebroadcast in nonce order.
 * Returns the chain’s head, or the newest block stored as mined if the node is behind it or on a shorter branch.
 */
export async function checkChainForReorg(deps: RuntimeDeps, chain: Chain, loop?: AbortSignal): Promise<BlockRef> {
  const head = await chain.head()
  await openAccount(deps, chain)
  const droppedNonces = await findDroppedNonces(deps, chain, head)
  if (droppedNonces.length > 0) {
    invalidateChainCaches(deps)
    await deps.store.notify('phat_reorgs', chain.settings.id)
    deps.log(`${chain.settings.name} was rolled back: ${droppedNonces.length} transactions are being resent.`)
    for (const record of droppedNonces) await reopen(deps, record)
  }
  const address = lowerAddress(chain.relayer)
  const open = await deps.store.openNonces(chain.settings.id, address)
  const sent = await deps.store.transactions(
    chain.settings.id,
    address,
    open.map(({ nonce }) => nonce),
  )
  for (const record of open) {
    markProgress(loop)
    const signed = sent.filter(({ nonce }) => nonce === record.nonce)
    await rebroadcast(deps, chain, record, signed).catch((error: unknown) =>
      deps.log(`Nonce ${record.nonce}: ${Fault.from(error).message}`),
    )
  }
  const [last] = await deps.store.minedNonces(chain.settings.id, address, 1)
  const { blockNumber: number, blockHash: hash } = last ?? {}
  return number && hash && number > head.number ? { ...head, number, hash } : head
}

async function rebroadcast(deps: RuntimeDeps, chain: Chain, record: NonceRecord, signed: readonly TxRecord[]) {
  const { purpose, address, nonce } = record
  const current = currentTransaction(record, signed)
  const settlement = purpose === 'settlement' ? await deps.store.settlementByNonce(chain.settings.id, address, nonce) : null
  if (!current) return
  const sentMs = deps.sent.get(current.hash)
  await resend(deps, chain, { record, settlement }, current)
  // This also runs after every failed poll. It must not postpone the regular retry, which raises fees and cancels.
  if (sentMs !== undefined) recordBroadcast(deps, current.hash, sentMs)
}

async function findDroppedNonces(deps: RuntimeDeps, chain: Chain, head: BlockRef): Promise<NonceRecord[]> {
  const droppedNonces: NonceRecord[] = []
  let below: number | undefined
  for (;;) {
    const mined = await deps.store.minedNonces(chain.settings.id, lowerAddress(chain.relayer), PAGE_SIZE, below)
    for (const record of mined) {
      if (record.blockNumber === null || (record.blockNumber > head.number && nodeMayLag(chain))) continue
      const canonical = await chain.block(record.blockNumber)
      // A block that is missing below the head was pruned by the node, which is not a reorg.
      if (canonical ? canonical.hash === record.blockHash : record.blockNumber <= head.number) return droppedNonces.reverse()
      droppedNonces.push(record)
    }
    below = mined.at(-1)?.nonce
    if (below === undefined || mined.length < PAGE_SIZE) return droppedNonces.reverse()
  }
}

/** Reopens a settlement whose stored block is not on the canonical chain, which happens if its receipt came from a node on a fork. */
export async function recheckSettlement(deps: RuntimeDeps, { chain, account, nonce }: SettlementRecord): Promise<void> {
  const [record] = await deps.store.minedNonces(chain, account, 1, nonce + 1)
  if (record?.nonce === nonce) await reopen(deps, record)
}

async function reopen(deps: RuntimeDeps, record: NonceRecord) {
  if (record.purpose === 'settlement') {
    const settlement = await deps.store.settlementByNonce(record.chain, record.address, record.nonce)
    if (settlement) await reopenSettlement(deps, settlement)
    // The run is active again by now, so it cannot be packed after this.
    await deps.store.restoreTransactions(record.ref.split('/')[0] ?? '')
  }
  if (record.rejection) await deps.store.setRejection(record, null)
  await deps.store.markNonce({ ...record, status: 'open', txHash: null, blockNumber: null, blockHash: null })
}

async function reopenSettlement(deps: RuntimeDeps, { run, slot, txHash, blockNumber }: SettlementRecord) {
  // A run whose details were pruned could not be finished a second time, so it stays as it is. Its transaction is still rebroadcast.
  if (((await deps.store.run(run))?.clearedMs ?? null) !== null) return
  await advanceRun(deps, {
    run,
    from: ['settling', 'settled', 'partly_settled', 'failed'],
    to: 'settling',
    endedMs: null,
    settlement: {
      slot,
      from: ['included', 'final'],
      status: 'broadcast',
      blockNumber: null,
      blockHash: null,
      delivered: null,
      superseded: false,
    },
    events: [{ type: 'settlement.reorged', data: { slot, hash: txHash ?? '0x', block: Number(blockNumber ?? 0n) } }],
  })
}

/** Requeues runs whose process crashed after their last settlement ended but before the run was marked as finished. */
export async function resumeSettling(deps: RuntimeDeps): Promise<void> {
  await deps.store.wakeSettling(deps.clock.nowMs())
}
