import { Fault } from '../../../../bricks/kit'
import type { Agreement } from '../../../protocol/agree/agreement'
import { type DueRows, describeHeld, type OtherRows } from '../../../protocol/agree/due-rows'
import { evaluateTail } from '../../../protocol/attest/evaluate-tail'
import { accountOf } from '../../../workflow/compile/accounts'
import type { RuntimeDeps } from '../../deps'
import type { PreparedRun } from '../load'
import { tailInputOf } from '../outcome'
import { isStepPolled, type ListJob } from './list-job'
import { recordList, recordSingleReports } from './record-readings'
import { holdAllRows, isUncompared, type RowSelection, selectRows } from './select-rows'

const positionsOf = (rows: readonly { index: number }[]): number[] => rows.map(({ index }) => index)

/**
 * Adds to an agreement the rows of each pay list that the run pays, and records the run’s payments. Returns `waitReason` while a list’s
 * chain cannot be read.
 */
export async function planLists(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  agreement: Agreement,
): Promise<{ agreement: Agreement; remarks: string[] } | { waitReason: string }> {
  const { run, terms, bundle } = loaded
  const { content } = bundle
  if (!content.settlements.some(({ account }) => account)) return { agreement, remarks: [] }
  const outcome = await evaluateTail(await tailInputOf(deps, loaded, { ...agreement, dueRows: {} }))
  await recordSingleReports(deps, loaded, outcome)
  const { lists } = outcome
  if (!lists) return { agreement, remarks: [] }
  const deadlineMs = selectionDeadlineMs(agreement.nowMs, terms.validityMs)
  const dueRows: DueRows = {}
  const otherRows: OtherRows = {}
  const remarks: string[] = []
  for (const [node, list] of lists) {
    const account = accountOf(content, deps.catalogue, node)
    if (!account) throw new Error(`The step ${node} has a list, but no Safe.`)
    const job: ListJob = { run, bundle, node, list, account, deadlineMs, isPolled: isStepPolled(deps, loaded, node, list) }
    let selection: RowSelection
    try {
      selection = await selectRows(deps, job)
    } catch (error) {
      if (!(error instanceof Fault)) throw error
      if (mayWaitForChain(job, deps.clock.nowMs()))
        return { waitReason: `The run waits until the Safe’s paid ids can be read. ${error.message}` }
      selection = await holdAllRows(deps, job, error)
      remarks.push(`The Safe’s paid ids could not be read. ${error.message}`)
    }
    await recordList(deps, job, selection)
    const plan = planOfSelection(selection, list.rows.length)
    dueRows[node] = plan.due
    otherRows[node] = plan.others
    remarks.push(...plan.remarks)
  }
  return { agreement: { ...agreement, dueRows, otherRows }, remarks }
}

/** Returns when a run must have chosen its rows. The reports need the rest of their validity to reach the chain. */
export const selectionDeadlineMs = (agreedMs: number, validityMs: number): number => agreedMs + validityMs / 3

/** Whether a run waits for a list’s chain, instead of holding the rows. A scheduled run’s other writes must not wait for that chain. */
export function mayWaitForChain({ deadlineMs, isPolled, bundle }: ListJob, nowMs: number): boolean {
  const delaysNoOtherWrite = !isPolled || bundle.content.settlements.length === 1
  return nowMs < deadlineMs && delaysNoOtherWrite
}

/** Returns the positions of a list’s rows as an agreement has them, and what the run says about those that it does not pay. */
export function planOfSelection(selection: RowSelection, rowCount: number) {
  const { due, paid, records } = selection
  const held = selection.held.filter((row) => !isUncompared(row, records))
  const uncompared = selection.held.filter((row) => isUncompared(row, records))
  const remarks: string[] = []
  if (paid.length > 0) remarks.push(`${paid.length} of ${rowCount} items had already been paid or marked as done.`)
  if (uncompared.length > 0)
    remarks.push(`${uncompared.length} of ${rowCount} items had a paid id, but could not be compared with its payment.`)
  if (held.length > 0) remarks.push(describeHeld(held.map(({ refusal }) => refusal)))
  const others = { paid: positionsOf(paid), held: positionsOf(held), uncompared: positionsOf(uncompared) }
  return { due: positionsOf(due), others, remarks }
}
