import { Fault } from '../kit'
import { type CsvRecord, countFilled } from '../kit/documents/csv-records'
import { readWithMark } from '../kit/numbers/written-number'
import { bothEnds } from '../kit/tables/row-times'
import { PLACEHOLDER } from '../kit/tables/take-fields'
import { asWarning } from '../kit/warning'
import type { CsvConfig } from './config'
import type { Table } from './table'

type Kind = 'number' | 'digits' | 'text'

const isNumber = (text: string): boolean => (readWithMark(text, 'point') ?? readWithMark(text, 'comma')) !== undefined

const sizeOf = (text = ''): number => Math.abs(Number(readWithMark(text, 'point') ?? readWithMark(text, 'comma') ?? 0))

/** `digits` are dates, times and percentages. A missing value has no kind, and fits any column. */
const kindOf = (text = ''): Kind | undefined =>
  text === '' || PLACEHOLDER.test(text) ? undefined : isNumber(text) ? 'number' : /^\W*\d/.test(text) ? 'digits' : 'text'

/** Refuses a row with more filled cells than the header, because its cells are in the wrong columns. @throws {Fault} `not_csv`. */
export function refuseWideRows({ columns, rows }: Table): void {
  const wide = rows.find(({ cells, isUnaligned }) => !isUnaligned && cells.slice(columns.length).some((cell) => cell !== ''))
  if (wide) throw wrongWidth(wide, columns)
}

/**
 * Refuses the first of `read` that is wider or narrower than other rows, if its cells up to `lastColumn` may be in the wrong columns. Many
 * sources omit empty cells at the end of a row, so a row passes if what its cells hold shows that nothing has moved.
 * @throws {Fault} `not_csv`.
 */
export function refuseShiftedRows(table: Table, read: readonly CsvRecord[], lastColumn: number, { unevenRows }: CsvConfig): void {
  const { columns, rows, delimiter, headerWidth } = table
  const unaligned = read.find(({ isUnaligned }) => isUnaligned)
  if (unaligned)
    throw new Fault('not_csv', `Row ${unaligned.number} does not line up with the header: “${unaligned.cells.join(' ').slice(0, 80)}”.`, {
      remedy: 'Check the source: the row has a value too many or too few, and their positions do not show which columns they are in.',
    })
  if (unevenRows === 'accept') return
  const widths = new Set(rows.map(({ cells }) => cells.length).filter((width) => width >= columns.length))
  if (widths.size === 0) widths.add(rows.reduce((widest, { cells }) => Math.max(widest, cells.length), 0))
  if (headerWidth > columns.length) widths.add(headerWidth)
  const [narrowest, widest] = [Math.min(...widths), Math.max(...widths)]
  const odd = read.filter(({ cells }) => cells.length < widest || cells.length > narrowest)
  if (odd.length === 0) return
  const complete = bothEnds(rows.filter(({ cells }) => cells.length === widest))
  const kinds = columns.map((_, at) => new Set(complete.flatMap(({ cells }) => kindOf(cells[at]) ?? [])))
  // A column that is empty in all complete rows gives no reason to think that a value belongs there.
  const fits = (text: string | undefined, at: number, kind = kindOf(text)) => kind === undefined || (kinds[at]?.has(kind) ?? false)
  const ranges = columns.map((_, at) => complete.flatMap(({ cells }) => sizeOf(cells[at]) || []))
  const isNear = (size: number, at: number, factor: number) =>
    size * factor >= Math.min(...(ranges[at] ?? [])) && size <= factor * Math.max(...(ranges[at] ?? []))
  // A price is not a volume: a number that is usual in its column and far from those of another has not come from there.
  const staysPut = (size: number, at: number, from: number) => size > 0 && isNear(size, at, 2) && !isNear(size, from, 20)

  const lacksCell = (row: CsvRecord): boolean => {
    const { cells } = row
    if (countFilled(row) === 1 && kindOf(cells[0]) === 'text') return false
    if (cells.some((cell, at) => at <= lastColumn && kinds[at]?.size && !fits(cell, at))) return true
    const firstMoved = Math.min(cells.findLastIndex(Boolean), lastColumn)
    // A word that other rows have in the same column, such as a currency, is in its place.
    if (kindOf(cells[firstMoved]) === 'text' && complete.some((other) => other.cells[firstMoved] === cells[firstMoved])) return false
    for (let by = 1; by <= Math.min(widest - cells.length, 10); by++)
      if (cells.every((cell, at) => at < firstMoved || (fits(cell, at + by) && !staysPut(sizeOf(cell), at, at + by)))) return true
    return false
  }
  const hasSplitCell = ({ cells }: CsvRecord): boolean =>
    cells.slice(0, lastColumn + 1).some((cell, at) => {
      const next = cells[at + 1] ?? ''
      return cell !== '' && next !== '' && (isNumber(cell + delimiter + next) || (kindOf(cell) === 'text' && kindOf(next) === 'text'))
    })
  const hasExtraCell = ({ cells }: CsvRecord): boolean => {
    const usual = bothEnds(rows.filter((row) => row.cells.length === narrowest))
    // An extra cell pushes a value into a last column that the newest rows, at either end, leave empty.
    const isLastEmpty = (row: CsvRecord | undefined) => row?.cells[columns.length - 1] === ''
    if (kindOf(cells[columns.length - 1]) === 'number' && (isLastEmpty(usual[0]) || isLastEmpty(usual.at(-1)))) return true
    return cells
      .slice(0, lastColumn + 2)
      .some((cell, at) => usual.length > 0 && kindOf(cell) && usual.every((row) => kindOf(row.cells[at]) !== kindOf(cell)))
  }
  const wide = odd.filter(({ cells }) => cells.length > narrowest)
  const isWideRare = wide.length > 0 && rows.filter(({ cells }) => cells.length > narrowest).length * 2 <= rows.length
  const findWide = () => wide.find((row, at) => hasSplitCell(row) || (isWideRare && at < 20 && hasExtraCell(row)))
  const findNarrow = () => odd.find((row) => row.cells.length < (isWideRare ? narrowest : widest) && lacksCell(row))
  // If most rows end with a delimiter, the row without one is the suspect.
  const shifted = isWideRare || wide.every(hasSplitCell) ? (findWide() ?? findNarrow()) : (findNarrow() ?? findWide())
  if (shifted) throw wrongWidth(shifted, columns, shifted.cells.length === columns.length ? widest : undefined, [ACCEPT])
}

/**
 * Checks the short rows that a filter has left out, since the missing cell may be the one that would have matched. Returns a warning if the
 * only short row may be such a row.
 * @throws {Fault} `not_csv` if a column of the filter has a number where the complete rows have none.
 */
export function checkUnmatchedRows(
  { columns, rows }: Table,
  unmatched: readonly CsvRecord[],
  filters: readonly number[],
): string | undefined {
  const complete = rows.filter(({ cells }) => cells.length >= columns.length)
  const short = unmatched.filter(({ cells }) => cells.length < columns.length && cells.some((cell, at) => at > 0 && isNumber(cell)))
  if (short.length === 0 || complete.length === 0) return undefined
  const withoutNumbers = filters.filter((at) => complete.every(({ cells }) => kindOf(cells[at]) !== 'number'))
  const shifted = short.find(({ cells }) => withoutNumbers.some((at) => kindOf(cells[at]) === 'number'))
  if (shifted) throw wrongWidth(shifted, columns, undefined, [ACCEPT])
  const row = rows.length - complete.length === 1 ? short[0] : undefined
  const isDoubtful = (at: number, cell = row?.cells[at]) =>
    kindOf(cell) !== 'text' && complete.every(({ cells }) => cells[at] !== (cell ?? ''))
  return row && filters.some((at) => isDoubtful(at))
    ? asWarning(`Row ${row.number} lacks a cell, so “Rows where” may have left it out by mistake. If not, set “Rows of another width”.`)
    : undefined
}

const ACCEPT = { title: 'Read such rows from the left', settings: { unevenRows: 'accept' } }
const REMARK_NAME = /note|comment|remark|flag|status|kommentar|bemerkung/i

/** Returns a warning if the cells of `read` may have moved although the rows have the same width. */
export function describeMovedCells(
  { columns, rows, delimiter }: Table,
  read: readonly CsvRecord[],
  lastColumn: number,
): string | undefined {
  const [last, sample] = [columns.length - 1, bothEnds(rows)]
  const advice = 'so values may be in the wrong columns. If they are not, set “Rows of another width”.'
  if (!REMARK_NAME.test(columns[last] ?? ''))
    return lastColumn > 1 && rows.every(({ cells }) => cells.length <= last)
      ? asWarning(`Every row has fewer cells than the header, ${advice}`)
      : undefined
  // A source that omits an empty remark hides a cell too many: it pushes a number into the remark.
  const numbered = sample.filter(({ cells }) => kindOf(cells[last]) === 'number')
  if (delimiter === ' ' || numbered.length * 2 > sample.length || /flag|status/i.test(columns[last] ?? '')) return undefined
  const moved = read.find(({ cells }) => kindOf(cells[last]) === 'number')
  return moved && asWarning(`Row ${moved.number} has a number under “${columns[last]}”, ${advice}`)
}

function wrongWidth(row: CsvRecord, columns: readonly string[], usual?: number, fixes?: (typeof ACCEPT)[]): Fault {
  const message = usual
    ? `Row ${row.number} has ${row.cells.length} cells, but other rows have ${usual}.`
    : `Row ${row.number} has ${row.cells.length} cells, but the header has ${columns.length} columns.`
  return new Fault('not_csv', message, {
    remedy:
      row.cells.length > columns.length
        ? 'Check “Delimiter” and “Header row”. A cell that contains the delimiter, such as 3,961.50, must be quoted by the source.'
        : 'Check the source: a cell is missing, so the values after it may be in the wrong columns. An empty cell needs its delimiter.',
    ...(fixes && { fixes }),
  })
}
