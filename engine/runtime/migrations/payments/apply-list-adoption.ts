import type { Hex } from 'viem'
import { hasId, isDone, type Payment } from '../../../protocol/payments/payment'
import { PaymentRows } from '../../../protocol/payments/payment-rows'
import { ROW_DROPPED } from '../../../protocol/payments/texts'
import { CHANGED } from '../../../protocol/payments/variants'
import { isUsedOtherwise, type UsedKeys } from './apply-adoption'

/** The runs of an earlier release that have read a polled list, although their rows were stored as those of a message. */
interface ListAdoption {
  runs: ReadonlySet<Hex>
  records: UsedKeys
  /** The number of the deployment’s newest run. */
  newestRun: number
}

/** Makes the rows of such runs polled. They keep their items. Only the newest row of an id stays, unless it has been corrected and paid. */
export function applyListAdoption(stored: readonly Payment[], { runs, records, newestRun }: ListAdoption): Payment[] {
  const rows = new PaymentRows(stored)
  const adopted = stored.filter((row) => !row.isPolled && !isDone(row) && row.runId !== null && runs.has(row.runId))
  for (const row of adopted) rows.delete(row)
  for (const row of adopted.sort((a, b) => (b.runNumber ?? 0) - (a.runNumber ?? 0))) {
    const hasChangedSincePayment = row.cause === 'safe_items_differ'
    if (!hasChangedSincePayment && isUsedOtherwise(records, row)) continue
    const variantOfId = hasChangedSincePayment ? CHANGED : ''
    const variant = hasId(row) ? variantOfId : row.variant
    if (rows.get(row.key, variant)) continue
    // A later run may have found the row gone, so its drop counts as reported until a run lists it again.
    const reported = row.runId !== null && (row.runNumber ?? 0) < newestRun ? { [ROW_DROPPED]: row.runId } : {}
    rows.set({ ...row, variant, isPolled: true, reportedBy: { ...row.reportedBy, ...reported } })
  }
  return rows.all()
}
