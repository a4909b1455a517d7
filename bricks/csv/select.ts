import { Fault, type Json, type PortValues, readNumber, withOrder } from '../kit'
import type { CsvRecord } from '../kit/documents/csv-records'
import { quoteList } from '../kit/documents/quote-list'
import { declaredFills } from '../kit/numbers/fill-values'
import type { Reading } from '../kit/reading'
import { readRowTimes } from '../kit/tables/row-times'
import { type FieldContext, takeFields } from '../kit/tables/take-fields'
import { warnOfUnconfirmedRows } from '../kit/tables/unconfirmed-rows'
import { withoutTotals } from '../kit/tables/without-totals'
import { numberReader } from '../kit/text-fields'
import type { CsvConfig } from './config'
import { marksOf } from './decimal-mark'
import { findColumn, foldText } from './header'
import { findOuterTotal } from './outer-total'
import { checkUnmatchedRows, describeMovedCells, refuseShiftedRows, refuseWideRows } from './row-widths'
import type { Table } from './table'
import { findTimeColumns, guessTimes, timesIn } from './times'

/** Returns the cells that the settings select, or the matching rows as JSON if no column is set. */
export function selectFromTable(table: Table, config: CsvConfig, reading: Reading): PortValues {
  const { explain } = reading
  const column = config.column === '' ? undefined : findColumn(table, config.column)
  refuseWideRows(table)
  const filterColumns = Object.keys(config.where).map((name) => findColumn(table, name))
  const timeColumns = config.timeColumn ? findTimeColumns(table, config.timeColumn) : []
  const rows = matchingRows(table, config)
  const describe = (row: CsvRecord) => `Row ${row.number} (${quoteList([rowText(row)])})`
  const skipsTotal = filterColumns.length === 0
  const outerTotal = skipsTotal ? findOuterTotal(rows, column) : undefined
  const pickable = rows.filter((row) => row !== outerTotal)
  const data = withoutTotals({ rows, pickable, table: table.rows, column, describe, skipsTotal }, config, reading)
  const kept = new Set(data)
  const leftOut = [...rows.filter((row) => !kept.has(row)), ...table.notes].map(rowText)
  if (leftOut.length > 0) explain(`Left out as notes or totals: ${quoteList(leftOut)}.`)
  if (config.take === 'all' && column !== undefined) warnOfUnconfirmedRows(data, rowText, reading)
  const verify = (read: readonly { row: CsvRecord }[]) => {
    const lastColumn = Math.max(column ?? table.columns.length - 1, ...timeColumns)
    const lastFilter = Math.max(-1, ...filterColumns)
    // If a filter matches to the right of all cells that are read, they are in their columns.
    const unconfirmed = read
      .map(({ row }) => row)
      .filter(({ isUnaligned }) => isUnaligned || lastColumn > lastFilter || column === undefined)
    refuseShiftedRows(table, unconfirmed, lastColumn, config)
    refuseShiftedRows(table, nearMatches(table, rows, config), lastFilter, config)
    if (config.unevenRows === 'accept') return
    const warning =
      checkUnmatchedRows(table, passedOver(table, rows, read, config), filterColumns) ??
      (unconfirmed.length > 0 && describeMovedCells(table, unconfirmed, lastColumn))
    if (warning) explain(warning)
  }
  const times = timeColumns.length > 0 ? timesIn(table, timeColumns) : undefined
  if (column === undefined) {
    const read = data.map((row) => ({ row }))
    verify(read)
    return { value: rowsAsJson(table, data, config), ...(times && { time: readRowTimes(read, times, config.dateOrder, explain) }) }
  }
  const fields = data.map((row) => ({ row, text: row.cells[column] ?? '', place: `“${table.columns[column]}” in row ${row.number}` }))
  const context: FieldContext<(typeof fields)[number]> = {
    name: config.column,
    marks: marksOf(table, column),
    column: () => table.rows.map(({ cells }) => cells[column] ?? ''),
    declaredFills: declaredFills([...table.preamble, ...table.notes.map(rowText)]),
    times,
    guessTimes: ({ row }) => guessTimes(table, row),
    verify,
  }
  return takeFields(fields, config, context, reading)
}

const rowText = ({ cells }: CsvRecord): string => cells.join(' ').trim()

/** Returns the rows that the filter leaves out, and that would have changed the result if they had matched. */
function passedOver({ rows }: Table, matching: readonly CsvRecord[], read: readonly { row: CsvRecord }[], config: CsvConfig): CsvRecord[] {
  const take = config.column === '' ? 'all' : config.take
  if (take === 'one') return []
  const [from = 0, to = Infinity] = [
    take === 'last' ? read[0]?.row.number : undefined,
    take === 'first' ? read.at(-1)?.row.number : undefined,
  ]
  const matched = new Set(matching)
  return rows.filter((row) => !matched.has(row) && !row.isUnaligned && row.number > from && row.number < to)
}

/** Returns the rows that the filter leaves out although they hold its texts, as a row does whose cells have moved. */
function nearMatches({ rows }: Table, matching: readonly CsvRecord[], { where }: CsvConfig): CsvRecord[] {
  const [texts, matched] = [Object.values(where).map((text) => text.trim()), new Set(matching)]
  return rows.filter((row) => !matched.has(row) && texts.every((text) => (row.isUnaligned ? rowText(row) : row.cells).includes(text)))
}

function matchingRows(table: Table, { where }: CsvConfig): CsvRecord[] {
  const { columns, rows } = table
  const filters = Object.entries(where).map(([name, text]) => ({ name, text, column: findColumn(table, name) }))
  const remedy = 'Compare “Rows where” with the file, or check whether the source responded with an error.'
  if (rows.length === 0) throw new Fault('row_missing', `The text has no rows below ${quoteList(columns) || 'a header'}.`, { remedy })
  const describeOtherSpelling = () => {
    const near = rows.find(({ cells }) => filters.every(({ text, column }) => foldText(cells[column] ?? '') === foldText(text)))
    const other = near && filters.find(({ text, column }) => (near.cells[column] ?? '') !== text.trim())
    return other && `Row ${near.number} has “${near.cells[other.column]}” in the column “${other.name}”, not “${other.text}”.`
  }
  return filters.reduce((remaining, { name, text, column }) => {
    // Case can be meaningful: GBp is a hundredth of GBP.
    const found = remaining.filter(({ cells }) => (cells[column] ?? '') === text.trim())
    if (found.length > 0) return found
    const spelling = describeOtherSpelling()
    if (spelling) throw new Fault('row_missing', `No row matches exactly. ${spelling}`, { remedy })
    const present = [...new Set(remaining.map(({ cells }) => cells[column] ?? ''))]
    throw new Fault('row_missing', `No row has “${text}” in the column “${name}”, which has ${quoteList(present)}.`, { remedy })
  }, rows)
}

/** Codes such as 007, +4930 and 12E4 look like numbers, and stay text. */
export const CODE = /^(?:0\d+|\+\d+|\d+[eE]\d+)$/

const signIn = (text = ''): string | undefined => /[$€£¥₹]/.exec(text)?.[0]

function rowsAsJson(table: Table, rows: readonly CsvRecord[], { decimalMark }: CsvConfig): Json {
  const columns = table.columns.map((name, at) => ({ name, read: numberReader(decimalMark, marksOf(table, at)) }))
  const hasMixedSigns = columns.map((_, at) => new Set(rows.flatMap(({ cells }) => signIn(cells[at]) ?? [])).size > 1)
  return rows.map(({ cells }) => {
    const entries = columns.map(({ name, read }, at): [string, Json] => {
      const text = cells[at] ?? ''
      const number = CODE.test(text) || (hasMixedSigns[at] && signIn(text)) ? undefined : read(text)
      return [name, number === undefined ? text || null : readNumber(number)]
    })
    return withOrder(Object.fromEntries(entries), table.columns)
  })
}
