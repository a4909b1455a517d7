import type { BatchReview } from '../../../protocol/record/batch-review'
import type { Bundle } from '../../../workflow/bundle/bundle'
import type { Catalogue } from '../../../workflow/compile/catalogue'
import { paymentIdOf } from '../../../workflow/compile/payment-id'

/**
 * Explains the skipped ids of a write whose ids come from the workflow’s state. A restore or a reset takes that state back, so such an id
 * may now stand for new work. Returns undefined for any other write, whose skipped ids are work that has been paid.
 */
export function explainReusedIds(
  { content }: Bundle,
  catalogue: Catalogue,
  node: string,
  skipped: readonly string[],
): BatchReview['mismatch'] {
  const source = skipped.length > 0 ? paymentIdOf(content, catalogue, node)?.main : undefined
  if (source?.origin !== 'state') return undefined
  const ids = `“${skipped[0]}”${skipped.length > 1 ? ` and ${skipped.length - 1} more` : ''}`
  return {
    code: 'safe_items_differ',
    message: `Nothing was paid for the id ${ids}, which was used before. It comes from the state of ${source.node}, which a restore or a reset takes back.`,
    remedy:
      'Compare the Safe’s history with what is owed, pay what is missing another way, and dismiss the item. Take the id from the work instead, such as an order number.',
  }
}
