import { summarizeItems } from '../../../../bricks/kit/safe/summary'
import type { WriteResult } from '../../../protocol/attest/write-result'
import type { BatchReview } from '../../../protocol/record/batch-review'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { chainOf, type RuntimeDeps } from '../../deps'
import type { SlotResult } from '../results/slot-results'
import { readItems } from './read-module'
import { statusByOthers } from './review-batches'

const NOT_BY_HAND = 'A later run may still pay these items, so do not pay them by hand before you have read the open item.'

/**
 * Returns the result of a write to the Safe module, from its items. `decideReport` gives the result of its report, and that is also the
 * result of any other write. A failure belongs to a report but a payment to a key, so a write whose items other runs have paid has not failed.
 */
export async function decideBatch(
  deps: RuntimeDeps,
  [slot]: readonly SlotResult[],
  decideReport: () => Promise<WriteResult | undefined>,
): Promise<WriteResult | undefined> {
  const batch = slot && batchOf(slot.report)
  if (!batch) return decideReport()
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
