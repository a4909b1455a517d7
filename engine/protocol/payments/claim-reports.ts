// A schedule meets the same unpaid work in every run, so its summary reports a payment once for each cause.

import type { Hex } from 'viem'
import { isOwnItem, type Payment } from './payment'

/** The cause of a row whose chain could not be read. It is reported only for a row that has had no report. */
export const UNREAD = 'unread'

/** Whether no other run has reported this cause of a payment. A run that has reported it finds it again, because a step may be repeated. */
export function isUnreported({ reportedBy }: Payment, cause: string, run: Hex): boolean {
  if (Object.hasOwn(reportedBy, cause)) return reportedBy[cause] === run
  return cause !== UNREAD || Object.keys(reportedBy).length === 0
}

/** Whether a run’s summary reports a held row. The row is left to the run that opened its item until that run ends. */
export function isHeldRowUnreported(row: Payment, run: Hex, activeRuns: ReadonlySet<Hex>): boolean {
  const isLeftToOtherRun = row.itemRunId !== null && row.itemRunId !== run && activeRuns.has(row.itemRunId)
  return row.state === 'held' && row.cause !== null && isOwnItem(row) && !isLeftToOtherRun && isUnreported(row, row.cause, run)
}

/** Notes that a run reports a cause of a payment. */
export const withReport = (row: Payment, cause: string, run: Hex): Payment => ({ ...row, reportedBy: { ...row.reportedBy, [cause]: run } })
