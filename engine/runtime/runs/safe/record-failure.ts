import type { NewOpenItem } from '../../../interfaces'
import { applyFailure, type Failure, hasPayments } from '../../../protocol/payments/apply-failure'
import type { PaymentJob } from '../../../protocol/payments/payment'
import { UNKNOWN_CAUSE } from '../../../protocol/record/lost-work'
import type { RuntimeDeps } from '../../deps'

/**
 * Makes an open item stand for those of its payments that are unpaid, and returns whether there are any. An item with `PAYMENTS_ITEM_KEY`
 * must be stored after this call, because it would be superseded while no payment points to it.
 */
export async function recordFailure(
  { store, clock }: Pick<RuntimeDeps, 'store' | 'clock'>,
  job: PaymentJob,
  { item: { slot, cause = UNKNOWN_CAUSE, reason, remedy }, ...failure }: Omit<Failure, 'item' | 'atMs'> & { item: NewOpenItem },
): Promise<boolean> {
  const atMs = clock.nowMs()
  const keys = failure.requests.map(({ key }) => key)
  const rows = await store.changePayments(job, keys, atMs, (stored, activeRuns) =>
    applyFailure(stored, activeRuns, { ...failure, item: { slot, cause, reason, remedy }, atMs }),
  )
  return hasPayments(rows, failure.run.id, slot)
}
