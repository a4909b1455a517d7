// A run records its payments before anybody signs, so that the record does not depend on how the run ends.

import type { SettleAccount } from '../../../../bricks/kit'
import type { AccountRow } from '../../../../bricks/kit/definition/account'
import type { TailResult } from '../../../protocol/attest/evaluate-tail'
import { applyDone, type DoneId } from '../../../protocol/payments/apply-done'
import { applyReading, type Reading } from '../../../protocol/payments/apply-reading'
import { UNREAD } from '../../../protocol/payments/claim-reports'
import type { Hold } from '../../../protocol/payments/payment'
import { requestOf } from '../../../protocol/payments/requests'
import { usedIdAdvice, withDescription } from '../../../protocol/payments/texts'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { leaveOutAdvice } from '../../../protocol/settle/safe-batch/explain'
import type { HeldRow } from '../../../protocol/settle/safe-batch/fit-rows'
import { SHORT_OF_FUNDS } from '../../../protocol/settle/safe-batch/short-of-funds'
import { accountOf } from '../../../workflow/compile/accounts'
import { accountItemsOf } from '../../../workflow/compile/pay-list/account-items'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import type { RuntimeDeps } from '../../deps'
import type { PreparedRun } from '../load'
import { isStepPolled, type ListJob, paymentJobOf } from './list-job'
import type { RowSelection } from './select-rows'

type Deps = Pick<RuntimeDeps, 'store' | 'clock' | 'catalogue'>

/** Records the rows of a list that a run pays, holds or has found paid, and drops those that a polled list no longer has. */
export async function recordList(deps: Deps, job: ListJob, { due, paid, held, records }: RowSelection): Promise<void> {
  const { run, account, list, isPolled } = job
  const describedRequestOf = (row: AccountRow) => requestOf(row, account.allowances, list.describe(row))
  const paidRequests = paid.map((row) => requestOf(row, account.allowances, ''))
  const requests = [
    ...paidRequests,
    ...due.map(describedRequestOf),
    ...held.map((row) => ({ ...describedRequestOf(row), hold: holdOf(job, row, records.has(row.key)) })),
  ]
  const listed = new Map(requests.map((request) => [request.key, request]))
  const done = [...records].flatMap(([key, record]): DoneId[] => {
    const { id, round, transfers, callsHash } = listed.get(key) ?? {}
    const provenTransfers = callsHash === record.callsHash ? transfers : undefined
    return record.isFinal ? [{ key, record, id: id ?? undefined, round: round ?? undefined, transfers: provenTransfers ?? undefined }] : []
  })
  const whole = isPolled ? { keys: new Set(list.rows.map(({ key }) => key)), round: list.round } : undefined
  await saveReading(deps, run, account, { isPolled, requests, records, whole }, done)
}

function holdOf(job: ListJob, row: HeldRow, isUsed: boolean): Hold {
  const { code, message, remedy } = row.refusal
  // What a Safe lacks changes with its balance, so that sentence is added when the item is read.
  const fix = code === SHORT_OF_FUNDS ? [] : [remedy]
  return {
    cause: row.isUnread ? UNREAD : code,
    reason: withDescription(message, job.list.describe(row)),
    remedy: [...fix, closingAdvice(job, row, isUsed)].join(' '),
  }
}

function closingAdvice({ account, isPolled }: ListJob, { id, key, calls, refusal }: HeldRow, isUsed: boolean): string {
  if (id === undefined && isPolled) return 'This item closes when a run no longer finds such a row in the list.'
  if (id === undefined || refusal.code === 'item_id_respelled') return 'Dismiss this item once the list is corrected.'
  if (isUsed) return usedIdAdvice(account, key)
  const next = isPolled
    ? 'Each run that lists the id tries again.'
    : 'Then send the list again as a new message or run, which pays only unpaid ids.'
  const condition = !isPolled && calls.length > 0 ? 'paid as listed here, so dismiss it if you change the row' : 'paid'
  return `${next} This item closes when it is ${condition}. ${leaveOutAdvice(account, key)}`
}

/** Records the payments with ids of the steps that pay no list. */
export async function recordSingleReports(deps: Deps, { run, bundle }: PreparedRun, { reports, traces, lists }: TailResult): Promise<void> {
  const { content } = bundle
  for (const { node } of content.settlements.filter((point) => point.account && !lists?.has(point.node))) {
    const account = accountOf(content, deps.catalogue, node)
    const trace = ownEntryOf(traces, node)
    const report = reports.find((one) => one.node === node)
    const batch = report && batchOf(report)
    const isPolled = isStepPolled(deps, { run, bundle }, node)
    if (!account || !trace || !isKeyed(batch)) continue
    const ids = new Map(accountItemsOf(content, deps.catalogue, node, trace.inputs).map(({ key, id }) => [key, id]))
    const requests = (batch?.items ?? []).map((item) => requestOf({ ...item, id: ids.get(item.key) }, account.allowances))
    await saveReading(deps, run, account, { isPolled, requests, records: new Map(), whole: undefined }, [])
  }
}

async function saveReading(
  deps: Deps,
  run: PreparedRun['run'],
  account: SettleAccount,
  reading: Omit<Reading, 'run' | 'atMs'>,
  done: readonly DoneId[],
): Promise<void> {
  const job = paymentJobOf(run, account)
  const atMs = deps.clock.nowMs()
  const keys = new Set([...reading.requests, ...done].map(({ key }) => key))
  await deps.store.changePayments(job, [...keys], atMs, (stored, activeRuns) =>
    applyReading(applyDone(job, stored, done, atMs), activeRuns, { ...reading, run, atMs }),
  )
}
