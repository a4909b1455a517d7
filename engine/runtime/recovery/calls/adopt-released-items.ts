// Releases up to 0.5.0 stored a failed Safe report only as an open item. Its payments are found again in its run or its recovered call.

import { Fault } from '../../../../bricks/kit'
import type { ReleasedReport } from '../../../adapters/prisma/store'
import type { RunRecord } from '../../../interfaces'
import { applyAdoption } from '../../../protocol/payments/apply-adoption'
import type { PaymentJob, PaymentRequest } from '../../../protocol/payments/payment'
import { readReleasedShortfall } from '../../../protocol/payments/released-shortfall'
import { requestOf } from '../../../protocol/payments/requests'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { leaveOutAdvice } from '../../../protocol/settle/safe-batch/explain'
import { PAYMENTS_ITEM_KEY } from '../../../protocol/settle/safe-batch/item-keys'
import { markProgress } from '../../async/stuck-loops'
import type { RuntimeDeps } from '../../deps'
import { isPrepared, withVersion } from '../../runs/load'
import { outcomeOf } from '../../runs/outcome'
import { loadSlotResults } from '../../runs/results/slot-results'
import { loadBatchNames } from '../../runs/safe/batch-names'
import { isStepPolled, paymentJobOf } from '../../runs/safe/list-job'
import { adoptListRows } from './adopt-list-rows'
import { readUsedKeys } from './read-used-keys'
import { loadRecoveredPayments } from './record-payments'

type Deps = Pick<RuntimeDeps, 'store' | 'catalogue' | 'chains' | 'clock' | 'log'>

interface ReportPayments {
  job: PaymentJob
  isPolled: boolean
  requests: PaymentRequest[]
  hasIds: boolean
}

/**
 * Gives such items their payments. Each keeps its run, slot, time and cause, so no alert is sent. One whose run was pruned stays as it is.
 * Returns false if an error has left work for another attempt.
 */
export async function adoptReleasedItems(deps: Deps, signal?: AbortSignal): Promise<boolean> {
  let isComplete = true
  const logFailure = (subject: string) => (error: unknown) => {
    isComplete = false
    deps.log(`Reading the payments of ${subject}: ${Fault.from(error).message}`)
  }
  // Rows come first, because a report leaves a row alone if both are polled.
  for (const { version, endedRuns: _, ...job } of await deps.store.jobsWithUnpaidPayments(0)) {
    if (signal?.aborted) return false
    markProgress(signal)
    await adoptListRows(deps, job, version).catch(logFailure(`deployment ${job.deployment}`))
  }
  for (const item of await deps.store.releasedReports()) {
    if (signal?.aborted) return false
    // The ids of such a report are used, so the chain’s record would close its item although the owner must judge the difference.
    if (item.cause === 'safe_items_differ') continue
    markProgress(signal)
    await adoptItem(deps, item).catch(logFailure(`run ${item.run}`))
  }
  return isComplete
}

async function adoptItem(deps: Deps, released: ReleasedReport): Promise<void> {
  const { store, clock } = deps
  const { slot, openedMs, hasLaterRun } = released
  const run = await store.run(released.run)
  const payments = run && ((await readRecoveredCall(deps, run, slot)) ?? (await replayReport(deps, run, slot)))
  if (!payments) return
  const { job, isPolled, requests, hasIds } = payments
  const item = { ...released, key: hasIds ? PAYMENTS_ITEM_KEY : released.key, remedy: adviceOf(released, payments) }
  const keys = requests.map(({ key }) => key)
  const records = await readUsedKeys(deps, job, isPolled ? requests : [])
  await store.changePayments(job, keys, clock.nowMs(), (stored, activeRuns) =>
    applyAdoption(stored, activeRuns, { run, item, isPolled, requests, hasLaterRun, records, atMs: openedMs }),
  )
  // The key changes only now, because an item with the new key is superseded while no payment points to it.
  const isOpen = await store.updateReleasedReport(item)
  // This change supersedes the item if it has no unpaid payment, and removes the new rows if the item was closed before they were stored.
  await store.changePayments(job, [], clock.nowMs(), (stored) =>
    stored.filter((row) => isOpen || row.itemRunId !== run.id || row.itemSlot !== slot),
  )
}

/** Removes what is added when the item of a short Safe is read: the amount, and how to leave a single payment out. */
function adviceOf({ remedy }: ReleasedReport, { job, requests: [first, ...others] }: ReportPayments): string {
  const advice = readReleasedShortfall(remedy)?.advice
  if (advice === undefined) return remedy
  return first && others.length === 0 ? advice.replace(leaveOutAdvice(job, first.key), '').trim() : advice
}

async function replayReport(deps: Deps, run: RunRecord, slot: number): Promise<ReportPayments | undefined> {
  const loaded = await withVersion(deps, run)
  if (run.clearedMs || !isPrepared(loaded) || !(await deps.store.agreement(run.id))) return undefined
  const { reports, lists } = await outcomeOf(deps, loaded)
  const result = (await loadSlotResults(deps, run.id, reports)).find(({ report }) => report.slot === slot)
  const batch = result && batchOf(result.report)
  if (!batch) return undefined
  const { report, review } = result
  const { ids, account } = await loadBatchNames(deps, loaded, slot)
  const unpaid = batch.items.filter((_, index) => review?.open.includes(index) ?? true)
  return {
    job: paymentJobOf(run, { ...batch, chain: report.chain }),
    isPolled: isStepPolled(deps, loaded, report.node, lists?.get(report.node)),
    requests: unpaid.map((one) => requestOf({ ...one, id: ids.get(one.key) }, account?.allowances ?? [])),
    hasIds: isKeyed(batch),
  }
}

async function readRecoveredCall(deps: Deps, run: RunRecord, slot: number): Promise<ReportPayments | undefined> {
  const call = (await deps.store.recoveredCall({ run: run.id, slot }))?.call
  const batch = call && batchOf({ receiver: call.report.receiver, payload: call.payload })
  return batch && { ...(await loadRecoveredPayments(deps, run, call.chain, batch)), hasIds: isKeyed(batch) }
}
