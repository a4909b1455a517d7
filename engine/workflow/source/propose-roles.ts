import { type Amount, compareWithTotal } from '../../../bricks/kit/confirmed/check-total'
import { findTotals } from '../../../bricks/kit/tables/find-totals'
import { TOTAL } from '../../../bricks/kit/tables/total-labels'
import type { Findings, SourceChoices } from './choices'

/** A row of a table that is read as a whole. `amount` is undefined if it has no number. */
export interface TableRow {
  label: string
  amount: Amount | undefined
  /** Set in a series for a row without a time, such as “Average”. */
  isUndated: boolean
}

/** What a row is. A `blank` row has no value, as a heading has none. */
export type Role = 'include' | 'leave-out' | 'total' | 'blank'

/** A total that was rounded apart from its parts, or lacks a small one, is still this close to their sum. */
const NEAR_SUM = 0.01

const PART_OF_ANOTHER = /^\W*(?:of which|thereof|memo|davon|darunter|dont|waarvan|di cui)\b/i

/** Proposes which rows are data. It decides only for a row that is labelled as a total, and asks about every other suspect. */
export function proposeRoles(
  rows: readonly TableRow[],
  isSeries: boolean,
  { roles: chosen = {} }: SourceChoices,
  findings: Findings,
): Role[] {
  const choiceOf = (label: string) => (Object.hasOwn(chosen, label) ? chosen[label] : undefined)
  const cells = rows.map(({ label, amount }) => [label, amount?.value ?? ''])
  const found = isSeries ? undefined : findTotals(cells, 1, new Set())
  const roles = rows.map(({ label, amount, isUndated }, at): Role => {
    const choice = choiceOf(label)
    if (choice) return choice
    if (isUndated) return amount ? 'leave-out' : 'blank'
    if (!amount) return isSeries ? 'include' : 'blank'
    return found?.get(at)?.role === 'total' || found?.get(at)?.role === 'outside' ? 'leave-out' : 'include'
  })
  const parts = (without = -1) => rows.flatMap(({ amount }, at) => (amount && at !== without && roles[at] === 'include' ? [amount] : []))
  const addsUp = (at: number) => {
    const total = rows[at]?.amount
    return total !== undefined && compareWithTotal(parts(at), total).addsUp
  }
  const open = [...rows.entries()].filter(([, { label }]) => !choiceOf(label))
  if (!roles.includes('total')) {
    const leftOut = open.filter(([at]) => roles[at] === 'leave-out')
    const [at] = leftOut.slice(-50).findLast(([at]) => addsUp(at)) ?? []
    if (at !== undefined) roles[at] = 'total'
    const [, plain] = leftOut.findLast(([, { label }]) => TOTAL.test(label)) ?? []
    if (at === undefined && plain) findings.doubts.push(`The rows do not add up to “${plain.label}”, so runs cannot check them against it.`)
  }
  if (isSeries || parts().length < 2) return roles
  const hasTotal = roles.includes('total')
  const sum = parts().reduce((all, { value }) => all + Number(value), 0)
  const isNearSum = ({ amount }: TableRow) =>
    Number(amount?.value) !== 0 && Math.abs(2 * Number(amount?.value) - sum) <= Math.abs(sum * NEAR_SUM)
  // A total that the rows add up to proves that each of them is data, unless it is 0.
  const isSuspect = (at: number, row: TableRow) =>
    (PART_OF_ANOTHER.test(row.label) && (!hasTotal || row.amount?.value === '0')) ||
    (!hasTotal && (found?.has(at) || isNearSum(row) || ((at === 0 || at === rows.length - 1) && rows.length > 2 && addsUp(at))))
  const [at, suspect] = open.findLast(([at, row]) => roles[at] === 'include' && isSuspect(at, row)) ?? []
  if (suspect && at !== undefined) {
    const answer = (label: string, role: Exclude<Role, 'blank'>) => ({ label, choices: { roles: { [suspect.label]: role } } })
    findings.questions.push({
      choice: 'roles',
      text: `The row “${suspect.label}” (${suspect.amount?.value}) may ${PART_OF_ANOTHER.test(suspect.label) ? 'be part of another row' : 'be a total of other rows'}. Does it count?`,
      options: [addsUp(at) ? answer('It is their total', 'total') : answer('Leave it out', 'leave-out'), answer('It is data', 'include')],
    })
  }
  return roles
}
