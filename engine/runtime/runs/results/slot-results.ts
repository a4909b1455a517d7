import type { SettlementRecord } from '../../../interfaces'
import type { SlotReport } from '../../../protocol/attest/attestation'
import { writesOf } from '../../../protocol/attest/group-writes'
import type { BatchReview } from '../../../protocol/record/batch-review'
import type { RunEventData } from '../../../protocol/record/events'
import { type FailedDelivery, foldFailedDeliveries, isSlotTaken } from '../../../protocol/record/failed-deliveries'
import { foldBatchReviews, foldSkippedReports } from '../../../protocol/record/fold-settlements'
import type { UnwrittenFeed } from '../../../protocol/record/unwritten-feed'
import { batchOf } from '../../../protocol/settle/safe-batch/batch'
import type { RuntimeDeps } from '../../deps'

/**
 * How far one report of a run has come. `unsent`: it needs a transaction. `pending`: its transaction is not final. `failed`: its receiver
 * reverted. `expired`: it can no longer reach its chain. A report that was `delivered` without a transaction has a `note` that says why.
 * A `pending` one has a `failure` if its receiver reverted in a block that is not final. `not_due`: other runs have paid all of its items
 * in final blocks, so it is never sent. Until those are final it is `pending`.
 */
export type SlotResult = { report: SlotReport; settlement: SettlementRecord | undefined; review?: BatchReview } & (
  | { state: 'unsent' | 'expired' | 'not_due' }
  | { state: 'pending'; failure?: FailedDelivery }
  | { state: 'delivered'; note?: string; unwritten?: UnwrittenFeed[] | undefined }
  | { state: 'failed'; failure: FailedDelivery }
)

/** Returns why a report’s receiver reverted, if it did. */
export const failureOf = (slot: SlotResult): FailedDelivery | undefined => ('failure' in slot ? slot.failure : undefined)

/** Whether a report needs nothing more. */
export const isComplete = ({ state }: Pick<SlotResult, 'state'>): boolean => state === 'delivered' || state === 'not_due'

/** Whether the chain has accepted a delivery in a report’s slot, so that the workflow’s state counts the write as made. */
export const isSlotUsed = (slot: SlotResult): boolean =>
  slot.state === 'delivered' || (slot.state === 'failed' && isSlotTaken(slot.failure))

/** The shortest time between two checks of a report. Public RPC nodes are rate limited. */
export function pollIntervalMs(deps: RuntimeDeps, { report: { chain } }: SlotResult): number {
  const { local = false, blockTimeMs = 0 } = (deps.chains.get(chain) ?? deps.substrateChains.get(chain))?.settings ?? {}
  return local ? 1_000 : Math.max(blockTimeMs, 5_000)
}

/**
 * Returns the result of each write of a report, of which a group’s report has several. A feed may have rejected its value, or ignored it
 * because it held a newer one. A complete batch has failed if an item was not paid as it lists it.
 */
export function writeResultsOf(slot: SlotResult): (SlotResult & { isIgnored: boolean })[] {
  const { settlement, review } = slot
  if (review?.mismatch && isComplete(slot)) {
    const { report } = slot
    const failure = {
      slot: report.slot,
      chain: report.chain,
      receiver: report.receiver,
      sent: settlement !== undefined,
      ...review.mismatch,
    }
    return [{ report, settlement, review, state: 'failed', failure, isIgnored: false }]
  }
  if (!slot.report.feeds) return [{ ...slot, isIgnored: settlement?.superseded === true }]
  const unwritten = slot.state === 'delivered' ? (slot.unwritten ?? settlement?.unwritten) : undefined
  return writesOf(slot.report).map((report) => {
    const found = unwritten?.find(({ feed }) => feed === report.receiver)
    if (!found?.failure) return { ...slot, report, isIgnored: found !== undefined }
    const failure = { slot: report.slot, chain: report.chain, receiver: report.receiver, sent: true, ...found.failure }
    return { report, settlement, state: 'failed', failure, isIgnored: false }
  })
}

/** Loads the result of each of a run’s reports. Its events are only read for a batch, or a report that is neither pending nor delivered. */
export async function loadSlotResults(
  { store, clock }: Pick<RuntimeDeps, 'store' | 'clock'>,
  run: SettlementRecord['run'],
  reports: readonly SlotReport[],
): Promise<SlotResult[]> {
  if (reports.length === 0) return []
  const settlements = await store.settlements(run)
  const slots = reports.map((report) => {
    const settlement = settlements.find(({ slot }) => slot === report.slot)
    return { report, settlement, state: settlement && progressOf(settlement) }
  })
  const events = slots.every(({ state, report }) => state !== undefined && !batchOf(report)) ? [] : await store.events(run, 0)
  const failures = foldFailedDeliveries(events)
  const skipped = foldSkippedReports(events)
  const reviews = foldBatchReviews(events)
  function resultOf({ report, settlement, state }: (typeof slots)[number], review: BatchReview | undefined): SlotResult {
    if (state) return { report, settlement, state }
    const skipEvent = skipped.find(({ slot }) => slot === report.slot)
    const failure = failures.find(({ slot }) => slot === report.slot)
    const isExpired = settlement?.status === 'abandoned' || clock.nowMs() > Number(report.report.validUntil)
    // A failed call that the anchor has stored may be redelivered before its block is final, because finality can take longer than the
    // report is valid.
    if (settlement?.status === 'included' && (skipEvent || failure || isExpired))
      return { report, settlement, state: 'pending', ...(failure && !skipEvent && { failure }) }
    if (skipEvent)
      return {
        report,
        settlement,
        state: 'delivered',
        unwritten: skipEvent.unwritten,
        note: describeSkippedReport(skipEvent, settlement !== undefined),
      }
    if (review?.status === 'deferred') return { report, settlement, state: 'pending' }
    if (review?.status === 'not_due') return { report, settlement, state: 'not_due' }
    if (report.isLost) return { report, settlement, state: 'failed', failure: lostReportFailure(report) }
    if (failure) return { report, settlement, state: 'failed', failure }
    return { report, settlement, state: isExpired ? 'expired' : 'unsent' }
  }
  return slots.map((slot) => {
    const review = reviews.find((one) => one.slot === slot.report.slot)
    return { ...resultOf(slot, review), ...(review && { review }) }
  })
}

const lostReportFailure = ({ slot, chain, receiver }: SlotReport): FailedDelivery => ({
  slot,
  chain,
  receiver,
  sent: false,
  code: 'report_changed',
  message: `The report for ${receiver} was signed before an upgrade, and not sent. Today’s bricks compute another one, which its signatures do not cover.`,
  remedy: 'Once the report has expired, check that its receiver has not got it. Then do this work another way, and dismiss the item.',
})

function describeSkippedReport({ hash, receiver, isAnswered, isRelayed }: RunEventData<'settlement.skipped'>, wasSent: boolean): string {
  if (isRelayed) return `The report for ${receiver} was delivered by ${hash ? `transaction ${hash}` : 'another transaction'}.`
  if (isAnswered) return `Transaction ${hash} had already answered the request${wasSent ? '' : ', so nothing was sent'}.`
  return `Nothing was sent to the feed ${receiver}, because this run had written it before the restore, in transaction ${hash}.`
}

function progressOf({ status, delivered }: SettlementRecord): 'pending' | 'delivered' | undefined {
  if ((status === 'included' || status === 'final') && delivered === false) return undefined
  if (status === 'final') return 'delivered'
  return status === 'reverted' || status === 'abandoned' ? undefined : 'pending'
}
