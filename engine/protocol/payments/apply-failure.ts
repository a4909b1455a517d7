import type { Hex } from 'viem'
import { type Hold, hasId, isInFlight, newPayment, type Payment, type PaymentRequest } from './payment'
import { PaymentRows } from './payment-rows'
import { reasonOf } from './texts'
import { reusedVariantOf, variantOf } from './variants'

/** A stored open item, such as a report that has failed or a missed payday, with the payments that it stands for. */
export interface Failure {
  run: { id: Hex; number: number }
  item: Hold & { slot: number }
  isPolled: boolean
  requests: readonly PaymentRequest[]
  /** Whether the ids come from the workflow’s state, and were skipped because other work has used them. */
  hasReusedIds?: boolean
  atMs: number
}

/** Holds the unpaid ones of an item’s payments, and makes them point to it. A payment that a later run has taken over stays with that run. */
export function applyFailure(stored: readonly Payment[], activeRuns: ReadonlySet<Hex>, failure: Failure): Payment[] {
  const { run, item, isPolled, atMs } = failure
  const rows = new PaymentRows(stored)
  for (const [at, request] of failure.requests.entries()) {
    const variant = hasId(request) ? variantOfId(rows, request, failure) : `${run.id}/${item.slot}/${at}`
    if (variant === undefined) continue
    const storedRow = rows.get(request.key, variant)
    const known = storedRow ?? newPayment(request.key, variant, atMs)
    const hasSameCalls = request.callsHash === null || request.callsHash === known.callsHash
    const isTakenOver = (known.runNumber ?? 0) > run.number
    const wasDismissed = known.dismissedMs !== null && (isTakenOver || known.runId === run.id)
    if (wasDismissed || (isTakenOver && (known.itemRunId !== null || !hasSameCalls))) continue

    const isSameItem = known.itemRunId === run.id && known.itemSlot === item.slot
    const pointer = { itemRunId: run.id, itemRunNumber: run.number, itemSlot: item.slot, openedMs: isSameItem ? known.openedMs : atMs }
    if (isTakenOver && isInFlight(known, activeRuns)) {
      rows.set({ ...known, ...pointer })
      continue
    }
    const content = storedRow && hasSameCalls ? known : { ...known, ...request, isPolled }
    const row: Payment = {
      ...content,
      ...pointer,
      ...(!isTakenOver && { runId: run.id, runNumber: run.number }),
      id: known.id ?? request.id,
      round: known.round ?? request.round,
      state: 'held',
      dismissedMs: null,
    }
    rows.set({ ...row, cause: item.cause, reason: reasonOf(row, item.reason), remedy: item.remedy })
  }
  return rows.all()
}

/** Returns undefined if a final block has settled the request. A call that is signed again finds the row of its first attempt by its calls. */
function variantOfId(rows: PaymentRows, { key, callsHash }: PaymentRequest, { isPolled, hasReusedIds }: Failure): string | undefined {
  const done = rows.done(key)
  const same = rows.unpaid(key).find((row) => row.callsHash === callsHash)
  if (done && hasReusedIds) return same?.variant ?? reusedVariantOf({ callsHash })
  if (done && (done.state === 'marked_done' || callsHash === null || done.callsHash === callsHash)) return undefined
  return same?.variant ?? variantOf({ callsHash, isPolled }, done)
}

/** Whether an unpaid payment points to an item. */
export const hasPayments = (rows: readonly Payment[], run: Hex, slot: number): boolean =>
  rows.some(({ itemRunId, itemSlot }) => itemRunId === run && itemSlot === slot)
