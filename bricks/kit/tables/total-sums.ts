import { type DecimalMark, readWithMark } from '../numbers/written-number'
import { unicodePattern } from '../standards/unicode/pattern'

/** Published totals are often rounded separately from their parts. */
export const SUM_TOLERANCE = 0.001
const MAX_GROUP_COLUMNS = 8
const SHORT_TABLE_ROWS = 10

/** The rows that a total adds up: those from `from` to `to`, or the ones among them that share its text in the column `group`. */
export interface Parts {
  from: number
  to: number
  count: number
  group?: number
}

/** Reads a column for sums. Doubles suffice, because these numbers never reach a result. A cell without a number is NaN. */
export const numbersIn = (rows: readonly (readonly string[])[], column: number, mark: DecimalMark): number[] =>
  rows.map((cells) => Number(readWithMark((cells[column] ?? '').replace(/ ?%$/, '').replace(/^\((.+)\)$/, '-$1'), mark)))

/** Returns how many significant digits a number has. The more it has, the less likely it equals a sum by chance. */
export const significantDigits = (number: number): number =>
  Math.abs(number)
    .toExponential()
    .replace(/\.|e.*/g, '').length

/**
 * Returns a function that finds the rows whose numbers add up to that of a row. `isTotal` marks the rows that are never parts. The search
 * uses prefix sums, so that it stays linear in a table with many subtotals.
 */
export function partsFinder(rows: readonly (readonly string[])[], numbers: readonly number[], isTotal: readonly boolean[]) {
  const isPart = numbers.map((number, at) => !isTotal[at] && !Number.isNaN(number))
  const [sums, counts] = [[0], [0]]
  for (const [at, number] of numbers.entries()) {
    sums.push((sums[at] ?? 0) + (isPart[at] ? number : 0))
    counts.push((counts[at] ?? 0) + Number(isPart[at]))
  }
  const keyOf = (sum = 0) => sum.toPrecision(12)
  const boundaries = new Map(sums.map((sum, at) => [keyOf(sum), at]))
  const groups = new Map<string, { sum: number; count: number }>()
  for (const [at, cells] of rows.entries())
    for (const [column, text] of isPart[at] ? cells.slice(0, MAX_GROUP_COLUMNS).entries() : []) {
      const { sum, count } = groups.get(`${column} ${text}`) ?? { sum: 0, count: 0 }
      groups.set(`${column} ${text}`, { sum: sum + (numbers[at] ?? 0), count: count + 1 })
    }
  return (at: number): Parts | undefined => {
    const total = numbers[at]
    if (!total) return undefined
    const run = (from: number, to: number) => ({
      from,
      to,
      sum: (sums[to] ?? 0) - (sums[from] ?? 0),
      count: (counts[to] ?? 0) - (counts[from] ?? 0),
    })
    const nextTotal = isTotal.indexOf(true, at + 1)
    const usual = [
      run(0, rows.length),
      run(0, at),
      run(at === 0 ? 0 : isTotal.lastIndexOf(true, at - 1) + 1, at),
      run(at + 1, nextTotal < 0 ? rows.length : nextTotal),
      run(at + 1, rows.length),
      ...(rows[at] ?? []).slice(0, MAX_GROUP_COLUMNS).flatMap((text, group) => {
        const found = unicodePattern(/\p{L}|\d[-/.]\d+[-/.]\d|^\d{4}(?:-\d\d)?$/u).test(text) && groups.get(`${group} ${text}`)
        return found ? [{ from: 0, to: rows.length, group, ...found }] : []
      }),
    ].map((parts) => ({ ...parts, error: Math.round(Math.abs(total / parts.sum - 1) * 1e12) / 1e12 }))
    const [closest] = usual.filter(({ error }) => error <= SUM_TOLERANCE).sort((a, b) => a.error - b.error)
    if (closest?.error === 0) return closest
    // Any other run of adjacent rows must add up exactly, and in a long table to several digits, because one of so many fits by chance.
    if (rows.length > SHORT_TABLE_ROWS && significantDigits(total) < 4) return closest
    const [from = at, to = at] = [-total, total].map((change) => boundaries.get(keyOf((sums[at] ?? 0) + change)))
    return [run(from, at), run(at, to)].find(({ count }) => count > 1) ?? closest
  }
}
