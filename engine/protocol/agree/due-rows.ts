// Rows exist only after the agreement, so members cannot agree on which of them are paid. The coordinator proposes the rows that are due, and
// members sign only rows of the agreed list. The module prevents repeats, so a dishonest choice can only delay a payment.

import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import type { AccountList, AccountRow } from '../../../bricks/kit/definition/account'
import { asWarning } from '../../../bricks/kit/warning'

/** A step has this many slots. A Safe is its step’s only target, so the reports of a list can use them all. */
export const MAX_LIST_REPORTS = 256

const positions = z.array(z.int().min(0))

/** Step → the positions in its list of the rows that a run pays. */
export const dueRowsSchema = z.record(z.string(), positions)
export type DueRows = z.output<typeof dueRowsSchema>

/** Step → the positions of the rows that were already paid in final blocks, and of those that have an open item, unpaid or `uncompared`. */
export const otherRowsSchema = z.record(z.string(), z.object({ paid: positions, held: positions, uncompared: positions.optional() }))
export type OtherRows = z.output<typeof otherRowsSchema>

/** Returns the rows at these positions, in the list’s order. */
export function rowsAt({ rows }: Pick<AccountList, 'rows'>, at: readonly number[]): AccountRow[] {
  const wanted = new Set(at)
  return rows.filter(({ index }) => wanted.has(index))
}

/**
 * Splits the due rows of a list into reports. A dry run has no `due`: it counts every valid row as due, and warns of the others.
 * @throws {Fault} in a dry run that refuses every row.
 */
export function splitList(list: AccountList, due: readonly number[] | undefined) {
  const { rowsPerReport } = list
  const rows = (due ? rowsAt(list, due) : list.rows).filter(({ refusal }) => !refusal)
  const refusals = due ? [] : list.rows.flatMap(({ refusal }) => refusal ?? [])
  const [first] = refusals
  if (first && rows.length === 0) throw new Fault(first.code, first.message, { remedy: first.remedy })
  const length = Math.min(Math.ceil(rows.length / rowsPerReport), MAX_LIST_REPORTS)
  const warnings = [
    ...(first ? [describeHeld(refusals), first.remedy] : []),
    ...(rows.length > length * rowsPerReport ? [`One run pays at most ${length * rowsPerReport} items. Later runs pay the others.`] : []),
  ]
  return {
    parts: Array.from({ length }, (_, at) => list.encode(rows.slice(at * rowsPerReport, (at + 1) * rowsPerReport))),
    warning: warnings.length > 0 ? asWarning(warnings.join(' ')) : undefined,
  }
}

const MAX_NAMED_ROWS = 3

/** Says how many rows are not paid. */
export const countUnpaid = (count: number): string => `${count} ${count === 1 ? 'item of the list is' : 'items of the list are'} not paid.`

/** Counts the rows that are not paid, and gives the reasons of the first few. */
export const describeHeld = (reasons: readonly { message: string }[]): string =>
  [countUnpaid(reasons.length), ...reasons.slice(0, MAX_NAMED_ROWS).map(({ message }) => message)].join(' ')

/** Finds the write that a slot belongs to. The further reports of a list belong to their step’s only write. */
export const writeOfSlot = <Write extends { slot: number }>(writes: readonly Write[], slot: number): Write | undefined =>
  writes.find((write) => write.slot === slot) ?? writes.find((write) => write.slot === slot - (slot % MAX_LIST_REPORTS))
