import type { Hex } from 'viem'
import { applyFailure, type Failure } from './apply-failure'
import { hasId, isDone, type Payment, type PaymentRequest } from './payment'
import { ROW_DROPPED } from './texts'

/** The failed report of an earlier release. `hasLaterRun` means that its ids may have left their list since. */
export type Adoption = Failure & { hasLaterRun: boolean }

/** Records the payments of such a report as reported already. A row stays as it is if a reading has judged it since the report. */
export function applyAdoption(stored: readonly Payment[], activeRuns: ReadonlySet<Hex>, adoption: Adoption): Payment[] {
  const { run, item, hasLaterRun } = adoption
  // A migrated row has the run that first opened its item, so only its state shows that a later run has held it.
  const judged = stored.filter((row) => hasId(row) && !isDone(row) && (row.state !== 'due' || (row.runNumber ?? 0) > run.number))
  const isJudged = ({ key, callsHash }: PaymentRequest) =>
    judged.some((row) => row.key === key && ((row.isPolled && adoption.isPolled) || row.callsHash === callsHash))
  const requests = adoption.requests.filter((request) => !isJudged(request))
  const reported = { ...(item.cause !== null && { [item.cause]: run.id }), ...(hasLaterRun && { [ROW_DROPPED]: run.id }) }
  return applyFailure(stored, activeRuns, { ...adoption, requests }).map((row) => {
    const isAdopted = row.itemRunId === run.id && row.itemSlot === item.slot
    return isAdopted ? { ...row, reportedBy: { ...row.reportedBy, ...reported } } : row
  })
}
