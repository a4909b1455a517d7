import { hasLetter } from '../standards/unicode/pattern'
import { hasNames, likelyTotals, type Suspicion, summaryRows } from './likely-totals'
import { HOMONYM, INSIDE_NAME, isTotalLabel, SUBTOTAL, TOTAL } from './total-labels'
import { numbersIn, type Parts, partsFinder, significantDigits } from './total-sums'

const MAX_COLUMNS = 50
const MARKS = ['point', 'comma'] as const

type Rows = readonly (readonly string[])[]

/**
 * What a row is, if it is not plain data.
 * - `total`: it is labelled as one, and is the sum of other rows or is the last row.
 * - `likely`: its label or its number makes it look like a total, but not both.
 * - `possible`: it has no such label, but is a sum that may be a coincidence, or a row without a date below a time series.
 * - `named`: only its label mentions a total, as that of the company “Total SE” does.
 * - `outside`: no total includes it, although the table has one. It may be a footer, such as “Tokens issued” below “Total reserves”.
 */
type RowRole = 'total' | 'likely' | 'possible' | 'named' | 'outside'

/** A row’s role, and the evidence for it. */
export interface RowVerdict extends Omit<Suspicion, 'role'> {
  role: RowRole
  /** Set if the row is labelled as a total, and is the sum of other rows beyond chance. */
  isProven?: boolean
  /** Set if the table’s total does not include the row. */
  isOutside?: boolean
}

/** Finds the rows that are not plain data, by their index. `column` is the one that is read, and labels in the `ignored` columns do not count. */
export function findTotals(rows: Rows, column: number | undefined, ignored: ReadonlySet<number>): Map<number, RowVerdict> {
  const labels = rows.map((cells) => cells.find((text, at) => !ignored.has(at) && isTotalLabel(text)) ?? blankLabel(cells, rows))
  const columns = [...new Set([column ?? 0, ...(rows[0] ?? []).slice(0, MAX_COLUMNS).keys()])]
  const numbers = memoize((at: number) => MARKS.map((mark) => numbersIn(rows, at, mark)))
  const partsOf = totalProver({ rows, labels, columns, numbers }, column)
  const labelled = labels.flatMap((label, at) => (label === undefined ? [] : [{ at, label, parts: partsOf(at, label) }]))
  // To equal one other row proves little, unless that is the only one or the table has other totals.
  const hasFirmTotal = rows.length === 2 || labelled.some(({ label, parts }) => parts && (parts.count > 1 || TOTAL.test(label)))
  const addUpAll = labelled.reduce((count, { parts }) => Math.max(count, parts?.count ?? 0), 0) >= rows.length - labelled.length
  const findings = new Map<number, RowVerdict>()
  for (const { at, label, parts } of labelled) {
    const isLastLine = at === rows.length - 1 && TOTAL.test(label) && rows[at]?.find((text) => text !== '') === label
    const isPlain = TOTAL.test(label) && !HOMONYM.test(label)
    const isPrecise = columns.some(
      (each) => (column ?? each) === each && numbers(each).some((list) => significantDigits(list[at] || 0) > 3),
    )
    // A name such as “Total Wine” may equal some of its neighbours by chance, and the price of the brand “Total” that of one other.
    const isProven = label !== '' && parts !== undefined && (parts.count > 1 || rows.length === 2) && (isPlain || isPrecise || addUpAll)
    if (parts || isLastLine) findings.set(at, { role: hasFirmTotal || isLastLine ? 'total' : 'likely', isProven })
    else if (label !== '' && !INSIDE_NAME.test(label)) findings.set(at, { role: 'named' })
  }
  if (labelled.length > 0 || hasNames(rows))
    // Among many columns, one adds up by chance.
    for (const list of (column === undefined ? columns : [column]).flatMap(numbers))
      for (const [at, suspicion] of likelyTotals(rows, list, labels))
        if (suspicion.role === 'likely' ? findings.get(at)?.role !== 'total' : column !== undefined && !findings.has(at))
          findings.set(at, suspicion)
  for (const at of summaryRows(rows)) findings.set(at, { role: 'possible', ...findings.get(at), isSumOnly: false })
  const covered = labelled.flatMap(({ label, parts }) => (parts && hasFirmTotal && !SUBTOTAL.test(label) ? [parts] : []))
  if (covered.length === 0 || covered.some(({ group }) => group !== undefined)) return findings
  const [from, to] = covered.reduce(([start, end], parts) => [Math.min(start, parts.from), Math.max(end, parts.to)], [rows.length, 0])
  const hasNumber = (cells: readonly string[]) => /\d/.test(column === undefined ? cells.slice(1).join() : (cells[column] ?? ''))
  for (const [at, cells] of rows.entries())
    if ((at < from || at >= to) && hasNumber(cells)) findings.set(at, { role: 'outside', ...findings.get(at), isOutside: true })
  return findings
}

interface LabelledTable {
  rows: Rows
  labels: readonly (string | undefined)[]
  columns: readonly number[]
  /** Returns a column’s numbers under each decimal mark. */
  numbers(column: number): number[][]
}

/** Returns a function that finds the rows that a labelled row adds up. Columns other than the one that is read need stronger evidence. */
function totalProver({ rows, labels, columns, numbers }: LabelledTable, column: number | undefined) {
  const findersWithout = (isTotal: boolean[]) => memoize((at: number) => numbers(at).map((list) => partsFinder(rows, list, isTotal)))
  const withoutLabelled = findersWithout(labels.map((label) => label !== undefined))
  // A name such as “Total SE” may be among the parts of a real total.
  const withoutPlain = findersWithout(labels.map((label) => TOTAL.test(label ?? '')))
  return (at: number, label: string): Parts | undefined => {
    const isPlain = TOTAL.test(label)
    const searched = isPlain || column === undefined ? columns : [column]
    const numeric = searched.filter((each) => /\d/.test(rows[at]?.[each] ?? '') && numbers(each).some((list) => list[at]))
    const proofs = numeric.flatMap((each) => {
      const [parts] = [...withoutLabelled(each), ...(isPlain ? withoutPlain(each) : [])].flatMap((find) => find(at) ?? [])
      if (!parts || (parts.count === 1 && label === '')) return []
      const isPrecise = parts.count > 1 && numbers(each).some((list) => significantDigits(list[at] || 0) > 2)
      return [{ parts, isStrong: each === column || isPrecise }]
    })
    return (proofs.find(({ isStrong }) => isStrong) ?? (proofs.length * 2 > numeric.length ? proofs[0] : undefined))?.parts
  }
}

/** Spreadsheets often put a sum below a column without any label. Returns the empty label of such a row. */
const blankLabel = (cells: readonly string[], rows: Rows): '' | undefined =>
  cells[0] === '' && (rows[0]?.[0] || rows[1]?.[0]) && !cells.some((text) => hasLetter(text)) ? '' : undefined

function memoize<Result>(compute: (key: number) => Result): (key: number) => Result {
  const known = new Map<number, Result>()
  return (key) => {
    const result = known.get(key) ?? compute(key)
    known.set(key, result)
    return result
  }
}
