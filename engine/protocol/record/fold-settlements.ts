import type { BatchReview } from './batch-review'
import type { RunEvent, RunEventData } from './events'
import type { InclusionView, SettlementFacts, SettlementView } from './run-facts'

interface Draft extends SettlementFacts {
  inclusion: InclusionView | undefined
  finalMs: number | undefined
}

/** Returns the state of each slot’s transaction, ascending by slot. A reorg of its block resets it to broadcast. */
export function foldSettlements(events: readonly RunEvent[]): SettlementView[] {
  const drafts = new Map<number, Draft>()
  for (const event of events) {
    switch (event.type) {
      case 'settlement.signed': {
        const draft = getOrCreateDraft(drafts, event.data)
        draft.hash = event.data.hash
        draft.chain = event.data.chain
        draft.receiver = event.data.receiver
        draft.nonce = event.data.nonce
        draft.signedMs ??= event.at
        // A redelivery is a new transaction for a slot that was already mined.
        draft.inclusion = undefined
        draft.finalMs = undefined
        break
      }
      case 'settlement.broadcast':
        getOrCreateDraft(drafts, event.data).broadcastMs ??= event.at
        break
      case 'settlement.included': {
        const { slot, hash, ...inclusion } = event.data
        const draft = getOrCreateDraft(drafts, { slot, hash })
        draft.hash = hash
        draft.inclusion = { ...inclusion, atMs: event.at }
        break
      }
      case 'settlement.reorged': {
        const draft = getOrCreateDraft(drafts, event.data)
        draft.inclusion = undefined
        draft.finalMs = undefined
        draft.reorgs += 1
        break
      }
      case 'settlement.final': {
        const draft = getOrCreateDraft(drafts, event.data)
        draft.hash = event.data.hash
        draft.finalMs ??= event.at
        break
      }
    }
  }
  return [...drafts.values()].sort((a, b) => a.slot - b.slot).map(finish)
}

function getOrCreateDraft(drafts: Map<number, Draft>, { slot, hash }: { slot: number; hash: string }): Draft {
  const known = drafts.get(slot)
  if (known) return known
  const draft: Draft = {
    slot,
    hash,
    chain: undefined,
    receiver: undefined,
    nonce: undefined,
    signedMs: undefined,
    broadcastMs: undefined,
    inclusion: undefined,
    finalMs: undefined,
    reorgs: 0,
  }
  drafts.set(slot, draft)
  return draft
}

function finish({ inclusion, finalMs, ...known }: Draft): SettlementView {
  if (finalMs !== undefined) return { ...known, state: 'final', inclusion, finalMs }
  if (inclusion) return { ...known, state: 'included', inclusion }
  return { ...known, state: known.broadcastMs === undefined ? 'signed' : 'broadcast' }
}

/** Returns the reports that another transaction has made unnecessary. A reorg of a report’s own transaction may have removed that one too. */
export function foldSkippedReports(events: readonly RunEvent[]): RunEventData<'settlement.skipped'>[] {
  const skipped = new Map<number, RunEventData<'settlement.skipped'>>()
  for (const { type, data } of events) {
    if (type === 'settlement.skipped') skipped.set(data.slot, data)
    if (type === 'settlement.reorged') skipped.delete(data.slot)
  }
  return [...skipped.values()]
}

/** Returns the newest review of each report to the Safe module. A new transaction or a reorg outdates it. */
export function foldBatchReviews(events: readonly RunEvent[]): BatchReview[] {
  const reviews = new Map<number, BatchReview>()
  for (const { type, data } of events) {
    if (type === 'settlement.reviewed') reviews.set(data.slot, data)
    if (type === 'settlement.signed' || type === 'settlement.reorged') reviews.delete(data.slot)
  }
  return [...reviews.values()]
}

/** Returns the slots of the reports that are not sent, because other runs have paid all of their items. */
export const foldOmittedSlots = (events: readonly RunEvent[]): number[] =>
  foldBatchReviews(events).flatMap(({ slot, status }) => (status === 'not_due' ? slot : []))
