import type { AccountList } from '../../../../bricks/kit/definition/account'
import { summarizeItems } from '../../../../bricks/kit/safe/summary'
import type { Agreement } from '../../../protocol/agree/agreement'
import { countUnpaid, rowsAt } from '../../../protocol/agree/due-rows'
import type { WriteResult } from '../../../protocol/attest/write-result'
import type { BatchReview } from '../../../protocol/record/batch-review'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import { chainOf, type RuntimeDeps } from '../../deps'
import type { PreparedRun } from '../load'
import { agreementOf, outcomeOf } from '../outcome'
import type { SlotResult } from '../results/slot-results'
import { withAmounts } from './paid-summary'
import { readItems } from './read-module'
import { statusByOthers } from './review-batches'
import { type DecidedSlot, withUnpaid } from './unpaid-summary'

const NOT_BY_HAND = 'A later run may still pay these items, so do not pay them by hand before you have read the open item.'

type DecideReports = (slots: readonly SlotResult[]) => Promise<WriteResult | undefined>

/**
 * Returns the result of a write to the Safe module, from its items. `decideReports` gives the result of reports, and that is also the result
 * of any other write. A list counts as delivered if any of its reports has paid an item, and its outputs name only what is paid.
 */
export async function decideBatches(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  slots: readonly SlotResult[],
  decideReports: DecideReports,
): Promise<WriteResult | undefined> {
  const [first] = slots
  if (!first || !batchOf(first.report)) return decideReports(slots)
  const { node } = first.report
  const list = (await outcomeOf(deps, loaded)).lists?.get(node)
  const decided = await decideEachBatch(deps, list ? slots : [first], (slot) => decideReports(list ? [slot] : slots))
  if (!decided) return undefined
  const result = list ? await combineList(deps, loaded, node, list, decided) : decided[0]?.result
  return result && withUnpaid(deps, loaded, node, await withAmounts(deps, loaded, result, decided), decided)
}

/** Returns the result of each report, or undefined while one of them has none. */
export async function decideEachBatch(
  deps: RuntimeDeps,
  slots: readonly SlotResult[],
  decideReport: (slot: SlotResult) => Promise<WriteResult | undefined>,
): Promise<DecidedSlot[] | undefined> {
  const decided: DecidedSlot[] = []
  // The last report is decided last, so starting there spares the chain the other requests until then.
  for (const slot of slots.toReversed()) {
    const result = await decideBatch(deps, slot, () => decideReport(slot))
    if (!result) return undefined
    decided.unshift({ slot, result })
  }
  return decided
}

async function combineList(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  node: string,
  list: AccountList,
  decided: readonly DecidedSlot[],
): Promise<WriteResult | undefined> {
  const result = leadingResultOf(decided)
  if (result?.kind !== 'delivered') return result
  return { ...result, outputs: summarizeList(node, list, await agreementOf(deps, loaded.run.id), decided) }
}

/** Returns the result that stands for a list: a delivery before a failure, and a failure before any other. */
export function leadingResultOf(decided: readonly DecidedSlot[]): WriteResult | undefined {
  const results = decided.map(({ result }) => result)
  return results.find(({ kind }) => kind === 'delivered') ?? results.find(({ kind }) => kind === 'failed') ?? results[0]
}

/** Returns the outputs of a list of which at least one report has paid an item. */
export function summarizeList(
  node: string,
  list: AccountList,
  { dueRows = {}, otherRows = {} }: Pick<Agreement, 'dueRows' | 'otherRows'>,
  decided: readonly DecidedSlot[],
) {
  const { paid: paidBefore = [], held = [] } = ownEntryOf(otherRows, node) ?? {}
  const paid = decided.flatMap(({ slot: { review }, result }) => (result.kind === 'delivered' && review?.paid) || [])
  const skipped = decided.flatMap(({ slot: { review }, result }) => (result.kind !== 'failed' && review?.skipped) || [])
  const unpaid = held.length + (ownEntryOf(dueRows, node)?.length ?? 0) - paid.length - skipped.length
  const outputs = summarizeItems(paid, [...rowsAt(list, paidBefore).flatMap(({ id }) => id ?? []), ...skipped])
  return { ...outputs, summary: unpaid > 0 ? `${outputs.summary} ${countUnpaid(unpaid)}` : outputs.summary }
}

/** A failure belongs to a report but a payment to a key, so a report whose items other runs have paid has not failed. */
async function decideBatch(
  deps: RuntimeDeps,
  slot: SlotResult,
  decideReport: () => Promise<WriteResult | undefined>,
): Promise<WriteResult | undefined> {
  const batch = batchOf(slot.report)
  const { review } = slot
  if (review?.status === 'not_due') return nothingDue(review)
  const result = await decideReport()
  if (!result || result.kind === 'nothing_due') return result
  if (!isKeyed(batch)) return result.kind === 'delivered' ? { ...result, outputs: summarizeItems([], []) } : result
  if (result.kind === 'failed') {
    const status = statusByOthers(await readItems(chainOf(deps, slot.report.chain), batch))
    if (status === 'deferred') return undefined
    return status === 'due' ? { ...result, reason: `${result.reason} ${NOT_BY_HAND}` } : { kind: 'nothing_due', reason: USED_BY_OTHERS }
  }
  if (review?.status !== 'delivered') return undefined
  if (review.paid.length === 0) return nothingDue(review)
  const outputs = summarizeItems(review.paid, review.skipped)
  return { ...result, outputs: { ...outputs, summary: [outputs.summary, review.mismatch?.message ?? []].flat().join(' ') } }
}

const USED_BY_OTHERS = 'Other runs have used the ids of all items.'

const nothingDue = ({ mismatch }: BatchReview): WriteResult => ({
  kind: 'nothing_due',
  reason: mismatch?.message ?? 'Every item had already been paid or marked as done.',
})
