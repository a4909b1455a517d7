// A write with an `outcomePort` also says there what it has not paid. A schedule meets the same unpaid work in every run, so each
// payment is reported once for each cause.

import { truncate } from '../../../../bricks/kit'
import type { AccountList } from '../../../../bricks/kit/definition/account'
import type { SafePayload } from '../../../../bricks/kit/safe/payload'
import { listIds } from '../../../../bricks/kit/safe/summary'
import type { TailResult } from '../../../protocol/attest/evaluate-tail'
import type { WriteResult } from '../../../protocol/attest/write-result'
import { isHeldRowUnreported, isUnreported, withReport } from '../../../protocol/payments/claim-reports'
import { isDone, type Payment } from '../../../protocol/payments/payment'
import { describeShortfall } from '../../../protocol/payments/shortfall'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { jobKeyOf, repeatedKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import { SHORT_OF_FUNDS } from '../../../protocol/settle/safe-batch/short-of-funds'
import { chainOf, type RuntimeDeps } from '../../deps'
import type { PreparedRun } from '../load'
import { outcomeOf } from '../outcome'
import { failureOf, type SlotResult } from '../results/slot-results'
import { loadBatchNames } from './batch-names'
import { isStepPolled, paymentJobOf } from './list-job'
import { readItems } from './read-module'
import { readShortfall } from './read-shortfall'

/** These limits keep a summary within a chat message. */
const MAX_REASONS = 3
const MAX_REASON_LENGTH = 400

/** What became of one report of a write. */
export interface DecidedSlot {
  slot: SlotResult
  result: WriteResult
}

/** Returns the held rows of a step’s list that a run reports. Only a run that has read the list does. With `claim`, no later run will. */
async function findRowsToReport(
  { store, clock }: RuntimeDeps,
  { run, bundle }: PreparedRun,
  { lists }: Pick<TailResult, 'lists'>,
  node: string,
  claim: boolean,
): Promise<Payment[]> {
  const account = lists?.has(node) && bundle.content.settlements.find((point) => point.node === node)?.account
  if (!account) return []
  const found: Payment[] = []
  await store.changePayments(paymentJobOf(run, account), [], clock.nowMs(), (stored, activeRuns) =>
    stored.map((row) => {
      if (row.cause === null || !isHeldRowUnreported(row, run.id, activeRuns)) return row
      found.push(row)
      return claim ? withReport(row, row.cause, run.id) : row
    }),
  )
  return found
}

/** Whether a row of a step’s list is held for a cause that no run has reported. */
export const hasUnreportedRows = async (deps: RuntimeDeps, loaded: PreparedRun, outcome: TailResult, node: string): Promise<boolean> =>
  (await findRowsToReport(deps, loaded, outcome, node, false)).length > 0

/** Adds to a write’s result the unpaid work that no earlier run has reported. @throws {Fault} if the chain cannot be read. */
export async function withUnpaid(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  node: string,
  result: WriteResult,
  decided: readonly DecidedSlot[],
): Promise<WriteResult> {
  const port = loaded.bundle.content.settlements.find((point) => point.node === node)?.outcomePort
  if (port === undefined) return result
  const outcome = await outcomeOf(deps, loaded)
  const failures = (await Promise.all(decided.map((one) => describeFailure(deps, loaded, outcome, one)))).flat()
  // The rows are claimed after the chain is read, so that a run which cannot decide its write leaves them to later runs.
  const rows = await findRowsToReport(deps, loaded, outcome, node, true)
  const problems = [...failures, ...rows]
  if (problems.length === 0) return result
  const sentences = [
    ...listProblems(result.outputs?.[port], failures, rows),
    ...(problems.some(({ cause }) => cause === SHORT_OF_FUNDS) ? await describeMissingFunds(deps, loaded, node) : []),
  ]
  return { ...result, outputs: { ...result.outputs, [port]: sentences.join(' ') } }
}

type Problem = Pick<Payment, 'reason'>

/** Returns a write’s own summary, followed by the first reasons of its failed reports and its held rows, and the number of the others. */
export function listProblems(summary: unknown, failures: readonly Problem[], rows: readonly Problem[]): unknown[] {
  const reasons = [...failures.map(({ reason }) => reason), ...rows.map(({ reason }) => truncate(reason, MAX_REASON_LENGTH))]
  const more = reasons.length - MAX_REASONS
  return [
    summary ?? (rows.length > 0 ? 'The list needs your attention.' : []),
    ...reasons.slice(0, MAX_REASONS),
    more > 0 ? `The deployment’s page has ${more} more open ${more === 1 ? 'item' : 'items'}.` : [],
  ].flat()
}

/** Says what a step’s Safe lacks for all its unpaid payments. */
async function describeMissingFunds(deps: RuntimeDeps, { run, bundle }: PreparedRun, node: string): Promise<string[]> {
  const account = bundle.content.settlements.find((point) => point.node === node)?.account
  if (!account) return []
  const { chain, safe } = account
  return [describeShortfall(await readShortfall(deps, run.deploymentId, { chain, safe }), safe)]
}

/** Describes what a report has left unpaid, unless an earlier run has reported that. */
export async function describeFailure(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  { lists }: Pick<TailResult, 'lists'>,
  { slot, result }: DecidedSlot,
) {
  const { report, review } = slot
  const batch = batchOf(report)
  if (!batch || result.kind === 'delivered' || (result.kind === 'nothing_due' && !review?.mismatch)) return []
  const reason = result.kind === 'nothing_due' ? result.reason : await describeUnpaid(deps, loaded, slot, batch, result.reason)
  return (await claimFailure(deps, loaded, slot, batch, lists?.get(report.node))) ? [{ reason, cause: failureOf(slot)?.code }] : []
}

async function describeUnpaid(deps: RuntimeDeps, loaded: PreparedRun, { report }: SlotResult, batch: SafePayload, reason: string) {
  if (!isKeyed(batch)) return `The calls were not made. ${reason}`
  // Other runs may have paid some of the report’s items.
  const [{ items }, { ids }] = await Promise.all([readItems(chainOf(deps, report.chain), batch), loadBatchNames(deps, loaded, report.slot)])
  const unpaid = items.flatMap(({ key, state }) => (state === 'unused' ? (ids.get(key) ?? key) : []))
  return `${unpaid.length > 0 ? `Not paid: ${listIds(unpaid)}. ` : ''}${reason}`
}

/** Returns whether a run reports the failure of a report. It does unless an earlier run has reported the same cause for all its payments. */
async function claimFailure(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  slot: SlotResult,
  batch: SafePayload,
  list: AccountList | undefined,
): Promise<boolean> {
  const { run } = loaded
  const { chain, node } = slot.report
  if (!isStepPolled(deps, loaded, node, list)) return true
  const job = paymentJobOf(run, { ...batch, chain })
  if (!isKeyed(batch)) return !(await deps.store.hadOpenItem(run, repeatedKeyOf(jobKeyOf(job))))
  const cause = failureOf(slot)?.code ?? slot.review?.mismatch?.code ?? slot.state
  const keys = new Set(batch.items.map(({ key }) => key))
  const isOfReport = (row: Payment) => keys.has(row.key) && !isDone(row)
  const rows = await deps.store.changePayments(job, [...keys], deps.clock.nowMs(), (stored) =>
    stored.map((row) => (isOfReport(row) && isUnreported(row, cause, run.id) ? withReport(row, cause, run.id) : row)),
  )
  const unpaid = rows.filter(isOfReport)
  // A report that an earlier release has signed has no rows.
  return unpaid.length === 0 || unpaid.some((row) => isUnreported(row, cause, run.id))
}
