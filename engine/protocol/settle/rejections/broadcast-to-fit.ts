import type { Hex } from 'viem'
import type { NamedLimits, Rejection } from './classes'
import { TransactionRejected } from './rejected'

/** A node names one limit at a time, and a transaction can miss several: a minimum tip, a gas cap and a fee cap. */
const MAX_REFITS = 4

interface Sender<Tx> {
  broadcast(raw: Hex): Promise<unknown>
  signToFit(tx: Tx, rejection: Rejection): Promise<Tx | null>
}

/**
 * Broadcasts a transaction. While the nodes reject it for a limit that it can meet, it is signed again with the same nonce. Returns the
 * version that a node accepted. `beforeBroadcast` gets each new version, and must record it: even one that is rejected may be mined.
 * @throws {TransactionRejected} if no version fits; or the faults of `sender` and `beforeBroadcast`.
 */
export async function broadcastToFit<Tx extends { raw: Hex }>(
  sender: Sender<Tx>,
  first: Tx,
  beforeBroadcast: (tx: Tx, cause: TransactionRejected) => Promise<void>,
): Promise<Tx> {
  const named: NamedLimits = {}
  for (let tx = first, refits = 0; ; refits++) {
    try {
      await sender.broadcast(tx.raw)
      return tx
    } catch (error) {
      if (!(error instanceof TransactionRejected) || refits === MAX_REFITS) throw error
      const fitted = await fitAnyNode(sender, tx, error, named)
      if (!fitted) throw error
      await beforeBroadcast(fitted, error)
      tx = fitted
    }
  }
}

/** `named` collects the limits that have been met so far, so that meeting the next one does not undo that. */
async function fitAnyNode<Tx>(sender: Sender<Tx>, tx: Tx, { rejections }: TransactionRejected, named: NamedLimits): Promise<Tx | null> {
  for (const rejection of rejections) {
    // If the fees cannot be read or the signer is unavailable, the rejection is still the cause to report, and the next attempt fits it.
    const fitted = await sender.signToFit(tx, { ...named, ...rejection }).catch(() => null)
    if (!fitted) continue
    Object.assign(named, rejection)
    return fitted
  }
  return null
}
