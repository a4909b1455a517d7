import type { CsvRecord } from '../kit/documents/csv-records'
import { readWithMark } from '../kit/numbers/written-number'

const TOTAL = /^(?:(?:grand )?totals?|sum|summe|gesamt|insgesamt):?$/i
const MENTIONS_TOTAL = /\b(?:totals?|sum|summe|gesamt\w*|insgesamt)\b/i
/** Published totals are often rounded separately from their parts. */
const SUM_TOLERANCE = 0.001

/**
 * Returns the total that no workflow means to pick by its position: a last row labelled “Total”, or a first or last row with a label such as “Total
 * reserves” whose number in `column` is the sum of the others. The sum tells that row from a company such as “Total SE”.
 */
export function findOuterTotal(rows: readonly CsvRecord[], column: number | undefined): CsvRecord | undefined {
  const [first, last] = [rows[0], rows.at(-1)]
  if (!first || !last || first === last) return undefined
  if (TOTAL.test(last.cells.find((cell) => cell !== '') ?? '')) return last
  if (column === undefined) return undefined
  return [last, first].find((row) => row.cells.some((cell) => MENTIONS_TOTAL.test(cell)) && isSumOfOthers(row, rows, column))
}

function isSumOfOthers(row: CsvRecord, rows: readonly CsvRecord[], column: number): boolean {
  return (['point', 'comma'] as const).some((mark) => {
    // Doubles suffice, because these numbers never reach a result.
    const numberOf = ({ cells }: CsvRecord) => Number(readWithMark(cells[column] ?? '', mark) ?? 0)
    const sum = rows.reduce((total, other) => (other === row ? total : total + numberOf(other)), 0)
    return sum !== 0 && Math.abs(numberOf(row) - sum) <= Math.abs(sum) * SUM_TOLERANCE
  })
}
