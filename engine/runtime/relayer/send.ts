import { type Hex, parseTransaction } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { NonceRecord, StoredRejection } from '../../adapters/prisma/store'
import type { Chain, TxRecord } from '../../interfaces'
import { hideNodeHosts } from '../../protocol/record/hide-node-hosts'
import { broadcastToFit } from '../../protocol/settle/rejections/broadcast-to-fit'
import { REACTIONS } from '../../protocol/settle/rejections/classes'
import { TransactionRejected } from '../../protocol/settle/rejections/rejected'
import type { RuntimeDeps } from '../deps'
import { learnFeeCap } from './fee-cap'

/** The version of a transaction that a node accepted, or why none did. `isSilent` is set if no node responded. */
type SendResult = { accepted: TxRecord; rejection: null } | { accepted: null; rejection: StoredRejection; isSilent?: boolean }

/**
 * Broadcasts a stored transaction for the first time, and stores a rejection on its nonce. A failure is not an error, because the
 * transaction monitor retries every stored transaction.
 */
export async function send(deps: RuntimeDeps, chain: Chain, tx: TxRecord): Promise<void> {
  const result = await offerToNodes(deps, chain, tx, null)
  if (!result.rejection) return
  // Outages are reported elsewhere. If only broadcasts get no response, the monitor’s retry stores that.
  if (result.isSilent) deps.log(`Sending ${tx.hash}: ${result.rejection.message}`, { chain: tx.chain })
  else await saveRejection(deps, tx, result.rejection)
}

/** Broadcasts a stored transaction again, and stores on its nonce whether a node accepted it. `before` is the nonce’s stored rejection. */
export async function sendAgain(deps: RuntimeDeps, chain: Chain, tx: TxRecord, before: StoredRejection | null): Promise<SendResult> {
  const result = await offerToNodes(deps, chain, tx, before)
  const { rejection } = result
  if (rejection?.message !== before?.message) await saveRejection(deps, tx, rejection)
  return rejection && before ? { accepted: null, rejection: { ...rejection, sinceMs: before.sinceMs } } : result
}

async function saveRejection({ store, log }: RuntimeDeps, tx: TxRecord, rejection: StoredRejection | null) {
  await store.setRejection(tx, rejection)
  // The nonce of a transaction that has just been mined is used too, which is no problem.
  if (rejection && rejection.class !== 'nonce_used') log(`Nonce ${tx.nonce}: ${rejection.message}`, { chain: tx.chain })
}

/** Broadcasts a stored transaction. If the nodes reject it for a limit that it can meet, a version that fits is stored and broadcast. */
export async function offerToNodes(deps: RuntimeDeps, chain: Chain, tx: TxRecord, before: StoredRejection | null): Promise<SendResult> {
  recordBroadcast(deps, tx.hash)
  let isConfirmed = true
  const sender: Parameters<typeof broadcastToFit<TxRecord>>[0] = {
    async broadcast(raw) {
      isConfirmed = (await chain.broadcast(raw)) !== 'unconfirmed'
    },
    signToFit: (rejected, rejection) => chain.signToFit(rejected, rejection).then((fitted) => fitted && { ...rejected, ...fitted }),
  }
  try {
    const accepted = await broadcastToFit(sender, tx, async (fitted, cause) => {
      learnFeeCap(chain, cause)
      deps.log(`Nonce ${tx.nonce} is signed again to fit. ${cause.message}`, { chain: tx.chain })
      await deps.store.addTransaction(fitted, deps.clock.nowMs())
      recordBroadcast(deps, fitted.hash)
    })
    // A node may only remember having rejected the transaction. One that was busy may have taken it after all.
    return !isConfirmed && before && REACTIONS[before.class].about !== 'node'
      ? { accepted: null, rejection: before }
      : { accepted, rejection: null }
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    learnFeeCap(chain, error)
    const message = hideNodeHosts(error.message, chain.settings.rpcUrls)
    const isSilent = !(error instanceof TransactionRejected)
    const found = isSilent ? 'busy' : error.rejection.class
    return { accepted: null, isSilent, rejection: { class: found, message, remedy: error.remedy, sinceMs: deps.clock.nowMs() } }
  }
}

/** Whether a transaction is an empty transfer to its sender, which does nothing but use up its nonce. */
export function isEmptyTransfer({ raw, address }: TxRecord): boolean {
  const { to, data, value } = parseTransaction(raw)
  return to?.toLowerCase() === address && !data && !value
}

/**
 * Returns the transaction to broadcast for a nonce, of all that were signed for it. An empty transfer only takes the place of the call once
 * the nonce is cancelled.
 */
export const currentTransaction = ({ cancelledMs }: NonceRecord, signed: readonly TxRecord[]): TxRecord | undefined =>
  (signed.length > 1 ? signed.findLast((tx) => isEmptyTransfer(tx) === (cancelledMs !== null)) : undefined) ?? signed.at(-1)

const SENT_TTL_MS = 600_000

/** Records when this process broadcast a transaction, and evicts entries older than `SENT_TTL_MS`. */
export function recordBroadcast({ sent, clock }: RuntimeDeps, hash: Hex, atMs = clock.monotonicMs()): void {
  sent.delete(hash)
  sent.set(hash, atMs)
  for (const [old, sentMs] of sent) {
    if (atMs - sentMs < SENT_TTL_MS) break
    sent.delete(old)
  }
}
