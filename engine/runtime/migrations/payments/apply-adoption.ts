import type { Hex } from 'viem'
import { applyFailure, type Failure } from '../../../protocol/payments/apply-failure'
import { hasId, isDone, type Payment, type PaymentRequest } from '../../../protocol/payments/payment'
import { ROW_DROPPED } from '../../../protocol/payments/texts'
import type { KeyRecord } from '../../../protocol/settle/safe-batch/batch'

/** The failed report of an earlier release. `hasLaterRun` means that its ids may have left their list since. */
export type Adoption = Failure & { hasLaterRun: boolean; records: UsedKeys }

/** The module’s records of the ids that are used in the latest block. */
export type UsedKeys = ReadonlyMap<Hex, KeyRecord>

/** Whether an id was used for other calls than these. For a polled request, that means that its source has been corrected since. */
export function isUsedOtherwise(records: UsedKeys, { key, callsHash }: Pick<Payment, 'key' | 'callsHash'>): boolean {
  const record = records.get(key)
  return record !== undefined && record.callsHash !== callsHash
}

/** Records the payments of such a report as reported already. A row stays as it is if a reading has judged it since the report. */
export function applyAdoption(stored: readonly Payment[], activeRuns: ReadonlySet<Hex>, adoption: Adoption): Payment[] {
  const { run, item, hasLaterRun, records } = adoption
  // A migrated row has the run that first opened its item, so only its state shows that a later run has held it.
  const judged = stored.filter((row) => hasId(row) && !isDone(row) && (row.state !== 'due' || (row.runNumber ?? 0) > run.number))
  const isJudged = ({ key, callsHash }: PaymentRequest) =>
    judged.some((row) => row.key === key && ((row.isPolled && adoption.isPolled) || row.callsHash === callsHash))
  const isCorrected = (request: PaymentRequest) => adoption.isPolled && isUsedOtherwise(records, request)
  const requests = adoption.requests.filter((request) => !isJudged(request) && !isCorrected(request))
  const reported = { ...(item.cause !== null && { [item.cause]: run.id }), ...(hasLaterRun && { [ROW_DROPPED]: run.id }) }
  return applyFailure(stored, activeRuns, { ...adoption, requests }).map((row) => {
    const isAdopted = row.itemRunId === run.id && row.itemSlot === item.slot
    return isAdopted ? { ...row, reportedBy: { ...row.reportedBy, ...reported } } : row
  })
}
