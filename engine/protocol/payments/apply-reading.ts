import type { Hex } from 'viem'
import { isMarkedDone, type KeyRecord } from '../settle/safe-batch/batch'
import { UNREAD } from './claim-reports'
import { type Hold, hasId, isDone, isInFlight, isOwnItem, newPayment, type Payment, type PaymentRequest, withOwnItem } from './payment'
import { PaymentRows } from './payment-rows'
import { beingPaid, DROPPED_BEFORE_UPGRADE, ROW_DROPPED, rowDropped } from './texts'
import { CHANGED, contentOf, variantOf } from './variants'

/** What one run has read from a source or a message for one job, before anybody signs. */
export interface Reading {
  run: { id: Hex; number: number }
  isPolled: boolean
  /** The requests that the run pays, that it holds, and that are paid already. */
  requests: readonly (PaymentRequest & { hold?: Hold })[]
  /** The keys that are used in the latest block. */
  records: ReadonlyMap<Hex, KeyRecord>
  /** Set for a polled list: all of its keys, and its round if it is a single one. */
  whole?: { keys: ReadonlySet<Hex>; round: string | undefined } | undefined
  atMs: number
}

/** Updates a job’s unpaid rows to what a run has read. A row that a later run has read stays as it is. */
export function applyReading(stored: readonly Payment[], activeRuns: ReadonlySet<Hex>, reading: Reading): Payment[] {
  const rows = new PaymentRows(stored)
  const listed = new Set<Payment>()
  const counts = new Map<Hex, number>()
  for (const request of reading.requests) {
    const variant = hasId(request) ? takeOverId(rows, activeRuns, request, reading) : numberedVariant(counts, request, reading)
    if (variant === undefined) continue
    const known = rows.get(request.key, variant) ?? newPayment(request.key, variant, reading.atMs)
    if (listed.has(known) || isNewer(known, reading)) continue
    const row = listRow(known, request, reading)
    rows.set(row)
    listed.add(row)
  }
  for (const row of rows.all())
    if (!listed.has(row) && !isDone(row) && !isNewer(row, reading)) updateUnlisted(rows, activeRuns, row, reading)
  return rows.all()
}

const isNewer = ({ runNumber }: Payment, { run }: Reading): boolean => (runNumber ?? 0) > run.number

/** A row without an id is known by its calls, because its position can change. Only a polled list brings it again. */
function numberedVariant(counts: Map<Hex, number>, request: PaymentRequest, { isPolled, run }: Reading): string {
  const content = contentOf(request)
  counts.set(content, (counts.get(content) ?? 0) + 1)
  return `${content}-${counts.get(content)}${isPolled ? '' : `-${run.id}`}`
}

/**
 * Returns the variant of a request with an id, or undefined if the chain has settled it. A polled source has the last word on an id, so
 * its earlier requests are deleted.
 */
function takeOverId(rows: PaymentRows, activeRuns: ReadonlySet<Hex>, request: Reading['requests'][number], reading: Reading) {
  const { key, callsHash, hold } = request
  const { isPolled } = reading
  const record = reading.records.get(key)
  const used = record ?? rows.done(key)
  const isMarked = record ? isMarkedDone(record) : rows.done(key)?.state === 'marked_done'
  const hasFault = hold !== undefined && hold.cause !== UNREAD
  const isSettled = !hasFault && used !== undefined && (isMarked || used.callsHash === callsHash)
  const variant = isSettled ? undefined : variantOf({ callsHash, isPolled }, used)
  for (const other of isPolled ? rows.unpaid(key) : []) {
    const isSameRequest = other.isPolled || other.callsHash === callsHash
    // A settled request keeps its row until the payment is final, because a reorg would otherwise lose it.
    const isOutdated = isSettled ? other.variant === CHANGED : other.variant !== variant
    if (isSameRequest && isOutdated && !isNewer(other, reading) && !isInFlight(other, activeRuns)) rows.delete(other)
  }
  return variant
}

function listRow(known: Payment, { hold, ...request }: Reading['requests'][number], { run, isPolled, atMs }: Reading): Payment {
  // A row that returns after it was dismissed is a new open item, so it is reported again.
  const reportedBy = known.dismissedMs === null ? known.reportedBy : {}
  const row = { ...known, ...request, isPolled, runId: run.id, runNumber: run.number, reportedBy, dismissedMs: null }
  if (hold) return withOwnItem({ ...row, ...hold, state: 'held' }, atMs)
  // A failed report must not stay open for a payment that has been corrected, because its retry could sign the former calls.
  const hasOutdatedItem = known.itemRunId !== null && known.callsHash !== null && known.callsHash !== request.callsHash
  return asDue(hasOutdatedItem ? withOwnItem(row, atMs) : row)
}

const asDue = (row: Payment): Payment => ({ ...row, ...(isOwnItem(row) && beingPaid(row)), state: 'due' })

/** Updates an unpaid row that the reading has no request for. */
function updateUnlisted(rows: PaymentRows, activeRuns: ReadonlySet<Hex>, row: Payment, { run, records, whole, atMs }: Reading): void {
  const record = records.get(row.key)
  if (record) {
    const awaitsFinality = !rows.done(row.key) && row.variant !== CHANGED && row.callsHash === record.callsHash
    if (awaitsFinality && row.state !== 'due') rows.set({ ...row, state: 'due' })
    // A used id that is listed without a request has the calls that were paid. If the stored row has other calls, a restore has lost their
    // correction, so the row is outdated.
    const isListedAsPaid = row.isPolled && row.variant === '' && whole?.keys.has(row.key) && !isMarkedDone(record)
    if (isListedAsPaid && row.callsHash !== record.callsHash && !isInFlight(row, activeRuns)) rows.delete(row)
    return
  }
  const isOfThisList = whole !== undefined && row.isPolled && (whole.round === undefined || whole.round === row.round)
  if (!isOfThisList) return
  // A row without an id is a fault of one reading, and ends with it.
  if (!hasId(row)) {
    rows.delete(row)
    return
  }
  const hasLeft = !whole.keys.has(row.key) && row.state !== 'dropped' && !rows.done(row.key) && !isInFlight(row, activeRuns)
  if (!hasLeft) return
  // A row of an earlier release may have left long ago, unless a run has listed it since. Its former cause must end, because an
  // alert that stays open would silence the next row with that cause.
  const mayHaveLeftBefore = row.reportedBy[ROW_DROPPED] === row.runId
  const hold = { ...rowDropped(row), ...(mayHaveLeftBefore && { cause: DROPPED_BEFORE_UPGRADE }) }
  const dropped: Payment = { ...row, ...hold, state: 'dropped', runId: run.id, runNumber: run.number }
  rows.set(row.dismissedMs === null ? withOwnItem(dropped, atMs) : dropped)
}
