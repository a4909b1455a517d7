import { type Hex, hexToBigInt, zeroHash } from 'viem'
import { isMarkedDone, type KeyRecord } from '../settle/safe-batch/batch'
import { isOwnItem, newPayment, type Payment, type PaymentJob, type Transfer, withOwnItem } from './payment'
import { PaymentRows } from './payment-rows'
import { paidOtherwise } from './texts'
import { CHANGED, reusedVariantOf } from './variants'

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

/** Names the row of a payment without an id. */
export const rowOfCall = ({ txHash, logIndex }: DoneCall) => ({ key: zeroHash, variant: `${txHash}/${logIndex}` })

/**
 * Records what final blocks show. It is the only way to the states `paid` and `marked_done`, and can be repeated. An unpaid request for other
 * calls than were made stays as an open item, unless its source has corrected it.
 */
export function applyDone(job: PaymentJob, stored: readonly Payment[], done: readonly (DoneId | DoneCall)[], atMs: number): Payment[] {
  const rows = new PaymentRows(stored)
  for (const one of done) {
    if ('record' in one) settleId(job, rows, one, atMs)
    else {
      const { key, variant } = rowOfCall(one)
      const row = rows.get(key, variant) ?? newPayment(key, variant, atMs)
      rows.set(withDelivery({ ...row, state: 'paid', doneMs: one.doneMs }, one))
    }
  }
  return rows.all()
}

const withDelivery = (row: Payment, { transfers, txHash, run }: Delivery): Payment => ({
  ...row,
  transfers: transfers ?? row.transfers,
  txHash: txHash ?? row.txHash,
  runId: run?.id ?? row.runId,
  runNumber: run?.number ?? row.runNumber,
})

/**
 * Whether a later reading than the row’s own has paid its id, so that the source has corrected it since. A run that the record lacks is
 * later, because a restore has lost it. If the source still differs from the payment, its next reading says so.
 */
const isOutdated = ({ isPolled, variant, runNumber }: Payment, { run }: DoneId): boolean =>
  isPolled && variant === '' && (run === undefined || run.number > (runNumber ?? 0))

function settleId(job: PaymentJob, rows: PaymentRows, done: DoneId, atMs: number): void {
  const { key, record } = done
  // The Safe can also mark a paid id. That clears the hash of its calls, but the money has left.
  const isPaid = hexToBigInt(record.run) !== 0n
  const unpaid = rows.unpaid(key)
  // The module’s hash proves that a request has the calls that were made.
  const matching = unpaid.find((row) => row.callsHash === record.callsHash)
  const earlier = rows.done(key) ?? newPayment(key, '', Math.min(atMs, ...unpaid.map(({ createdMs }) => createdMs)))
  const named = [earlier, ...unpaid].find(({ id }) => id !== null)
  const settled: Payment = {
    ...earlier,
    id: done.id ?? named?.id ?? null,
    round: done.round ?? named?.round ?? null,
    state: isPaid ? 'paid' : 'marked_done',
    transfers: earlier.transfers ?? matching?.transfers ?? null,
    description: earlier.description || (matching?.description ?? ''),
    callsHash: isMarkedDone(record) ? earlier.callsHash : record.callsHash,
    doneMs: record.atS * 1000,
    paidBy: isPaid ? record.run : null,
  }
  for (const row of unpaid) {
    const wasListedAfterPayment = row.variant !== '' && row.variant !== row.callsHash
    // The item of a list’s row advises a mark, whereas a single payment’s id may have been marked for other work.
    const outlivesMark = row.variant === reusedVariantOf(row) && !isOwnItem(row)
    if (wasListedAfterPayment && (outlivesMark || !isMarkedDone(record))) continue
    const isSettled = isMarkedDone(record) || row.callsHash === null || row.callsHash === record.callsHash || isOutdated(row, done)
    const isExplained = row.variant !== '' && row.cause === 'safe_items_differ'
    if (isSettled) rows.delete(row)
    else if (!isExplained) {
      const differing: Payment = { ...row, ...paidOtherwise(job, row), variant: row.variant || CHANGED, state: 'held' }
      // A `changed` row that is stored already comes from a later reading than the id’s own row.
      if (row.variant !== '' || !rows.get(key, CHANGED)) rows.set(row.dismissedMs === null ? withOwnItem(differing, atMs) : differing)
    }
  }
  rows.set(withDelivery(settled, done))
}
