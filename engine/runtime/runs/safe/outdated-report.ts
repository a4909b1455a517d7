import type { SlotReport } from '../../../protocol/attest/attestation'
import { batchOf, hashCalls, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import type { RuntimeDeps } from '../../deps'
import type { PreparedRun } from '../load'
import { paymentJobOf } from './list-job'

/** Whether a later run has found one of a report’s payments corrected or cancelled. The engine does not send such a report again. */
export async function isOutdatedReport(
  { store }: Pick<RuntimeDeps, 'store'>,
  run: PreparedRun['run'],
  report: SlotReport,
): Promise<boolean> {
  const batch = batchOf(report)
  if (!isKeyed(batch)) return false
  const signed = new Map(batch.items.map(({ key, calls }) => [key, hashCalls(calls)]))
  const rows = await store.unpaidPayments(paymentJobOf(run, { ...batch, chain: report.chain }), [...signed.keys()])
  const readLater = rows.filter(({ key, variant, runNumber }) => signed.has(key) && variant === '' && (runNumber ?? 0) > run.number)
  return readLater.some(({ key, state, isPolled, callsHash }) => isPolled && (state === 'dropped' || callsHash !== signed.get(key)))
}
