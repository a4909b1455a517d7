import { applyDone, type DoneCall, type DoneId, rowOfCall } from '../../../protocol/payments/apply-done'
import type { PaymentJob } from '../../../protocol/payments/payment'
import type { RuntimeDeps } from '../../deps'

/** Records payments that final blocks show. It can be repeated, and a later call can add their transfers and transactions. */
export async function recordDone(
  { store, clock }: Pick<RuntimeDeps, 'store' | 'clock'>,
  job: PaymentJob,
  done: readonly (DoneId | DoneCall)[],
): Promise<void> {
  const atMs = clock.nowMs()
  const rows = done.map((one) => ('key' in one ? one.key : rowOfCall(one)))
  await store.changePayments(job, rows, atMs, (stored) => applyDone(job, stored, done, atMs))
}
