import { Fault } from '../../../../bricks/kit'
import type { SafePayload } from '../../../../bricks/kit/safe/payload'
import type { SlotReport } from '../../../protocol/attest/attestation'
import type { BatchReview } from '../../../protocol/record/batch-review'
import { type BatchNames, batchOf, type ItemState, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { explainMismatch } from '../../../protocol/settle/safe-batch/explain'
import type { Catalogue } from '../../../workflow/compile/catalogue'
import { chainOf, type RuntimeDeps } from '../../deps'
import { advanceRun } from '../advance'
import type { PreparedRun } from '../load'
import { policyOfRun, ruleOf } from '../policy'
import { loadSlotResults, pollIntervalMs, type SlotResult } from '../results/slot-results'
import { loadBatchNames } from './batch-names'
import { withCorrections } from './corrected-items'
import { readAllowancesLeft } from './read-budgets'
import { type ItemReading, readItems } from './read-module'
import { explainReusedIds } from './reused-ids'

/**
 * Loads a run’s slot results, after comparing its keyed batches with the module’s records and storing what has changed. With `unsent`, it
 * looks at those that are about to be sent, and otherwise at those that wait or are finished. A chain that cannot be read changes nothing.
 */
export async function loadReviewedSlots(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  reports: readonly SlotReport[],
  which: 'unsent' | 'others',
): Promise<SlotResult[]> {
  const { id } = loaded.run
  const slots = await loadSlotResults(deps, id, reports)
  const reviews: BatchReview[] = []
  for (const slot of slots.filter((one) => (which === 'unsent' ? one.state === 'unsent' : needsReview(one)))) {
    const batch = batchOf(slot.report)
    if (!isKeyed(batch)) continue
    // Members accept some states only once their call is on chain, so such a report is sent even if it pays nothing.
    const mayOmit = ruleOf(policyOfRun(deps.catalogue, loaded), reports).stateStoredAt === 'signed'
    const review = await reviewBatch(deps, loaded, slot, batch, mayOmit).catch(ignoreFault)
    if (review && isNews(slot, review)) reviews.push(review)
  }
  if (reviews.length === 0) return slots
  await addAllowances(deps, loaded, slots, reviews)
  await advanceRun(deps, { run: id, from: ['settling'], events: reviews.map((data) => ({ type: 'settlement.reviewed', data })) })
  return loadSlotResults(deps, id, reports)
}

/** A list has many reports of one job, so only the last delivered one of each step records what is left of its allowances. */
async function addAllowances(deps: RuntimeDeps, loaded: PreparedRun, slots: readonly SlotResult[], reviews: BatchReview[]): Promise<void> {
  const delivered = slots.flatMap(({ report }) => {
    const review = reviews.find(({ slot, status }) => slot === report.slot && status === 'delivered')
    return review ? [[report.node, { report, review }] as const] : []
  })
  for (const { report, review } of new Map(delivered).values()) {
    const [batch, { account }] = [batchOf(report), await loadBatchNames(deps, loaded, report.slot)]
    const left = batch && account && (await readAllowancesLeft(chainOf(deps, report.chain), batch, account.allowances, deps.clock.nowMs()))
    if (left?.length) review.allowances = left
  }
}

const isDeferred = ({ review }: SlotResult): boolean => review?.status === 'deferred'

const awaitsReview = (slot: SlotResult): boolean =>
  slot.state === 'delivered' ? slot.review?.status !== 'delivered' && isKeyed(batchOf(slot.report)) : isDeferred(slot)

const needsReview = (slot: SlotResult): boolean => awaitsReview(slot) || slot.state === 'failed' || slot.state === 'expired'

/**
 * Schedules the next look at a run whose batch waits for the chain, because no transaction of its own will wake it. Returns whether there
 * is such a batch.
 */
export async function wakeForReview(deps: RuntimeDeps, { run }: PreparedRun, slots: readonly SlotResult[]): Promise<boolean> {
  const waiting = slots.filter((slot) => awaitsReview(slot) || (slot.state === 'unsent' && slot.review))
  if (waiting.length === 0) return false
  const wakeMs = deps.clock.nowMs() + Math.min(...waiting.map((slot) => pollIntervalMs(deps, slot)))
  await advanceRun(deps, { run: run.id, from: ['settling'], wakeMs })
  return true
}

const isNews = ({ state, review: earlier }: SlotResult, { status, open }: BatchReview): boolean =>
  earlier ? earlier.status !== status || earlier.open.join() !== open.join() : state !== 'unsent' || status !== 'due'

function ignoreFault(error: unknown): undefined {
  if (!(error instanceof Fault)) throw error
}

/** Whether other runs have done all of a batch’s work. A key of its own run means that someone has delivered this very report. */
export function statusByOthers({ items }: ItemReading): Exclude<BatchReview['status'], 'delivered'> {
  if (!items.every(({ isByOthers }) => isByOthers)) return 'due'
  return items.every(({ isFinal }) => isFinal) ? 'not_due' : 'deferred'
}

/** Whether a signed call is a batch that nobody needs to send, because other runs have paid each item as it lists it. */
export async function findPaidByOthers(deps: RuntimeDeps, call: Pick<SlotReport, 'chain' | 'receiver' | 'payload'>) {
  const batch = batchOf(call)
  if (!isKeyed(batch)) return undefined
  const reading = await readItems(chainOf(deps, call.chain), batch)
  return reading.items.every(({ state }) => state === 'other') ? statusByOthers(reading) : undefined
}

/** Returns undefined if the RPC node is behind the report’s delivery. */
async function reviewBatch(deps: RuntimeDeps, loaded: PreparedRun, slot: SlotResult, batch: SafePayload, mayOmit: boolean) {
  const { report, settlement } = slot
  const reading = await readItems(chainOf(deps, report.chain), batch)
  const undeliveredStatus = mayOmit ? statusByOthers(reading) : 'due'
  const status = slot.state === 'delivered' ? 'delivered' : undeliveredStatus
  if (status === 'delivered' && reading.head.number < (settlement?.blockNumber ?? 0n)) return undefined
  const names = await loadBatchNames(deps, loaded, report.slot)
  const items = await withCorrections(deps, loaded, report.node, reading.items)
  return judgeBatch(loaded.bundle, deps.catalogue, { report, batch, status, names, items })
}

/** A batch with what the module records of its items. */
interface ReadBatch extends Pick<ItemReading, 'items'> {
  report: SlotReport
  batch: SafePayload
  status: BatchReview['status']
  names: BatchNames
}

/** Decides which items of a batch are paid, skipped or still open. */
export function judgeBatch(
  bundle: PreparedRun['bundle'],
  catalogue: Catalogue,
  { report, batch, status, names, items }: ReadBatch,
): BatchReview {
  const keysIn = (state: ItemState) => items.flatMap((item) => (item.state === state ? item.key : []))
  const idsIn = (state: ItemState) => keysIn(state).map((key) => names.ids.get(key) ?? key)
  const isFinished = status === 'delivered' || status === 'not_due'
  const reused = isFinished ? explainReusedIds(bundle, catalogue, report.node, idsIn('other')) : undefined
  const mismatch = isFinished && (explainMismatch(batch, names, keysIn('unused'), keysIn('changed')) ?? reused)
  const open = items.flatMap(({ state, isFinal }, index) => {
    const isUnpaid = state === 'unused' || state === 'changed' || (reused && state === 'other')
    const awaitsFinality = !isFinal && !isFinished
    return isUnpaid || awaitsFinality ? index : []
  })
  return {
    slot: report.slot,
    chain: report.chain,
    status,
    paid: idsIn('own'),
    skipped: idsIn('other'),
    open,
    ...(mismatch && { mismatch }),
  }
}
