import type { SettlementRecord } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import { writesOf } from '../../protocol/attest/group-writes'
import type { RunEventData } from '../../protocol/record/events'
import { type FailedDelivery, foldFailedDeliveries } from '../../protocol/record/failed-deliveries'
import { foldSkippedReports } from '../../protocol/record/fold-settlements'
import type { UnwrittenFeed } from '../../protocol/record/unwritten-feed'
import type { RuntimeDeps } from '../deps'

/**
 * How far one report of a run has come. `unsent`: it needs a transaction. `pending`: its transaction is not final. `failed`: its receiver
 * reverted. `expired`: it can no longer reach its chain. A report that was `delivered` without a transaction has a `note` that says why.
 * A `pending` one has a `failure` if its receiver reverted in a block that is not final.
 */
export type SlotResult = { report: SlotReport; settlement: SettlementRecord | undefined } & (
  | { state: 'unsent' | 'expired' }
  | { state: 'pending'; failure?: FailedDelivery }
  | { state: 'delivered'; note?: string; unwritten?: UnwrittenFeed[] | undefined }
  | { state: 'failed'; failure: FailedDelivery }
)

/** Returns why a report’s receiver reverted, if it did. */
export const failureOf = (slot: SlotResult): FailedDelivery | undefined => ('failure' in slot ? slot.failure : undefined)

/**
 * Returns the result of each write of a report, of which a group’s report has several. A feed may have rejected its value, or ignored it
 * because it held a newer one.
 */
export function writeResultsOf(slot: SlotResult): (SlotResult & { isIgnored: boolean })[] {
  const { settlement } = slot
  if (!slot.report.feeds) return [{ ...slot, isIgnored: settlement?.superseded === true }]
  const unwritten = slot.state === 'delivered' ? (slot.unwritten ?? settlement?.unwritten) : undefined
  return writesOf(slot.report).map((report) => {
    const found = unwritten?.find(({ feed }) => feed === report.receiver)
    if (!found?.failure) return { ...slot, report, isIgnored: found !== undefined }
    const failure = { slot: report.slot, chain: report.chain, receiver: report.receiver, sent: true, ...found.failure }
    return { report, settlement, state: 'failed', failure, isIgnored: false }
  })
}

/** Loads the result of each of a run’s reports. The run’s events are only read if a report is neither pending nor delivered. */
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
  const events = slots.every(({ state }) => state !== undefined) ? [] : await store.events(run, 0)
  const failures = foldFailedDeliveries(events)
  const skipped = foldSkippedReports(events)
  return slots.map(({ report, settlement, state }): SlotResult => {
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
    if (failure) return { report, settlement, state: 'failed', failure }
    return { report, settlement, state: isExpired ? 'expired' : 'unsent' }
  })
}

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
