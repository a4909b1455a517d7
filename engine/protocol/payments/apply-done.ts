import { type Hex, hexToBigInt, zeroHash } from 'viem'
import { isMarkedDone, type KeyRecord } from '../settle/safe-batch/batch'
import { isDone, NO_ITEM, newPayment, type Payment, type PaymentJob, rowIdOf, type Transfer, withOwnItem } from './payment'
import { paidOtherwise } from './texts'
import { CHANGED } from './variants'

/** What is known of the delivery that has made a payment. A part that is absent keeps its stored value. */
interface Delivery {
  transfers?: Transfer[] | undefined
  txHash?: Hex | undefined
  run?: { id: Hex; number: number } | undefined
}

/** An id that a final block shows as used, with the module’s record of it. */
export interface DoneId extends Delivery {
  key: Hex
  record: KeyRecord
  id?: string | undefined
  round?: string | undefined
}

/** A payment without an id in a final block. `logIndex` is the position of its first event in the transaction. */
export interface DoneCall extends Delivery {
  txHash: Hex
  logIndex: number
  doneMs: number
}

/**
 * Records what final blocks show. It is the only way to the states `paid` and `marked_done`, and can be repeated. An unpaid request for other
 * calls than were made is not settled by them, and stays as an open item.
 */
export function applyDone(job: PaymentJob, stored: readonly Payment[], done: readonly (DoneId | DoneCall)[], atMs: number): Payment[] {
  const byKey = new Map<Hex, Payment[]>()
  for (const row of stored) byKey.set(row.key, [...(byKey.get(row.key) ?? []), row])
  const calls = new Map(byKey.get(zeroHash)?.map((row) => [rowIdOf(row), row]))
  byKey.delete(zeroHash)
  for (const one of done) {
    if ('record' in one) byKey.set(one.key, settleId(job, byKey.get(one.key) ?? [], one, atMs))
    else {
      const added = newPayment(zeroHash, `${one.txHash}/${one.logIndex}`, atMs)
      calls.set(rowIdOf(added), withDelivery({ ...(calls.get(rowIdOf(added)) ?? added), state: 'paid', doneMs: one.doneMs }, one))
    }
  }
  return [...[...byKey.values()].flat(), ...calls.values()]
}

const withDelivery = (row: Payment, { transfers, txHash, run }: Delivery): Payment => ({
  ...row,
  transfers: transfers ?? row.transfers,
  txHash: txHash ?? row.txHash,
  runId: run?.id ?? row.runId,
  runNumber: run?.number ?? row.runNumber,
})

/** Returns the rows of one id once the chain has used it. */
function settleId(job: PaymentJob, rows: readonly Payment[], done: DoneId, atMs: number): Payment[] {
  const { key, record } = done
  // The Safe can also mark a paid id. That clears the hash of its calls, but the money has left.
  const isPaid = hexToBigInt(record.run) !== 0n
  const unpaid = rows.filter((row) => !isDone(row))
  const matching = unpaid.find((row) => row.callsHash === record.callsHash)
  const named = rows.find(({ id }) => id !== null)
  const earlier = rows.find(isDone) ?? newPayment(key, '', Math.min(atMs, ...rows.map(({ createdMs }) => createdMs)))
  const settled: Payment = {
    ...earlier,
    ...NO_ITEM,
    id: done.id ?? named?.id ?? null,
    round: done.round ?? named?.round ?? null,
    state: isPaid ? 'paid' : 'marked_done',
    // The module’s hash proves that a request has the calls that were made.
    transfers: earlier.transfers ?? matching?.transfers ?? null,
    description: earlier.description || (matching?.description ?? ''),
    callsHash: isMarkedDone(record) ? earlier.callsHash : record.callsHash,
    doneMs: record.atS * 1000,
    paidBy: isPaid ? record.run : null,
  }
  const left = isMarkedDone(record) ? [] : unpaid.flatMap((row) => keepIfOwed(job, row, record, atMs))
  const distinct = new Map(left.map((row) => [row.variant, row]))
  return [withDelivery(settled, done), ...distinct.values()]
}

/** Returns an unpaid row of a paid id, unless that payment has settled it. */
function keepIfOwed(job: PaymentJob, row: Payment, record: KeyRecord, atMs: number): Payment[] {
  const wasMadeAfterPayment = row.variant !== '' && row.variant !== row.callsHash
  if (wasMadeAfterPayment) return [row]
  if (row.callsHash === null || row.callsHash === record.callsHash) return []
  if (row.cause === 'safe_items_differ' && row.variant !== '') return [row]
  const differing: Payment = { ...row, ...paidOtherwise(job, row), variant: row.variant || CHANGED, state: 'held' }
  return [row.dismissedMs === null ? withOwnItem(differing, atMs) : differing]
}
