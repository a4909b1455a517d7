import { Fault, type Json, type PortValues, readNumber, withOrder } from '../kit'
import type { CsvRecord } from '../kit/documents/csv-records'
import { quoteList } from '../kit/documents/quote-list'
import { declaredFills } from '../kit/numbers/fill-values'
import type { Reading } from '../kit/releases/reader-rules'
import { readRowTimes } from '../kit/tables/row-times'
import { type FieldContext, takeFields } from '../kit/tables/take-fields'
import { warnOfUnconfirmedRows } from '../kit/tables/unconfirmed-rows'
import { withoutTotals } from '../kit/tables/without-totals'
import { documentNumberReader } from '../kit/text-fields'
import { asWarning } from '../kit/warning'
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
  const rows = matchingRows(table, config, reading)
  const describe = (row: CsvRecord) => `Row ${row.number} (${quoteList([rowText(row)])})`
  const skipsTotal = filterColumns.length === 0
  const outerTotal = skipsTotal ? findOuterTotal(rows, column) : undefined
  const unchecked = rows.filter((row) => row !== outerTotal)
  const data = withoutTotals({ rows, unchecked, table: table.rows, column, describe, skipsTotal }, config, reading)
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
    refuseShiftedRows(table, unconfirmed, lastColumn, config, reading)
    refuseShiftedRows(table, nearMatches(table, rows, config), lastFilter, config, reading)
    if (config.unevenRows === 'accept') return
    const warning =
      checkUnmatchedRows(table, passedOver(table, rows, read, config), filterColumns, reading) ??
      (unconfirmed.length > 0 && describeMovedCells(table, unconfirmed, lastColumn))
    if (warning) explain(warning)
  }
  const times = timeColumns.length > 0 ? timesIn(table, timeColumns) : undefined
  if (column === undefined) {
    const read = data.map((row) => ({ row }))
    verify(read)
    return { value: rowsAsJson(table, data, config, reading), ...(times && { time: readRowTimes(read, times, config.dateOrder, explain) }) }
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

function matchingRows(table: Table, { where }: CsvConfig, reading: Reading): CsvRecord[] {
  const { columns, rows } = table
  const filters = Object.entries(where).map(([name, text]) => ({ name, text, column: findColumn(table, name) }))
  const remedy = 'Compare “Rows where” with the file, or check whether the source responded with an error.'
  if (rows.length === 0) throw new Fault('row_missing', `The text has no rows below ${quoteList(columns) || 'a header'}.`, { remedy })
  const describeOtherSpelling = (among: readonly CsvRecord[]) => {
    const near = among.find(({ cells }) => filters.every(({ text, column }) => foldText(cells[column] ?? '') === foldText(text)))
    const other = near && filters.find(({ text, column }) => (near.cells[column] ?? '') !== text.trim())
    return other && `Row ${near.number} has “${near.cells[other.column]}” in the column “${other.name}”, not “${other.text}”.`
  }
  const matching = filters.reduce((remaining, { name, text, column }) => {
    // An exact match takes precedence, because case can be meaningful: GBp is a hundredth of GBP.
    const exact = remaining.filter(({ cells }) => (cells[column] ?? '') === text.trim())
    const found =
      exact.length > 0 || reading.comparesExactly
        ? exact
        : remaining.filter(({ cells }) => foldText(cells[column] ?? '') === foldText(text))
    if (found.length > 0) return found
    const present = [...new Set(remaining.map(({ cells }) => cells[column] ?? ''))]
    const message = `No row has “${text}” in the column “${name}”, which has ${quoteList(present)}.`
    const spelling = describeOtherSpelling(rows)
    // The messages of versions 1 and 2 are released, so only their remedy can name the spelling.
    if (spelling && reading.comparesExactly) throw new Fault('row_missing', `No row matches exactly. ${spelling}`, { remedy })
    throw new Fault('row_missing', message, { remedy: spelling ? `${spelling} ${remedy}` : remedy })
  }, rows)
  const spelling = describeOtherSpelling(matching)
  if (spelling) reading.explain(asWarning(`${spelling} This version of the brick reads it anyway, and the newest refuses it.`))
  return matching
}

/** Codes such as 007, +4930 and 12E4 look like numbers, and stay text. */
export const CODE = /^(?:0\d+|\+\d+|\d+[eE]\d+)$/

const signIn = (text = ''): string | undefined => /[$€£¥₹]/.exec(text)?.[0]

function rowsAsJson(table: Table, rows: readonly CsvRecord[], { decimalMark }: CsvConfig, reading: Reading): Json {
  const columns = table.columns.map((name, at) => ({ name, read: documentNumberReader(decimalMark, marksOf(table, at), reading) }))
  const hasMixedSigns = columns.map(
    (_, at) => reading.keepsMixedSigns && new Set(rows.flatMap(({ cells }) => signIn(cells[at]) ?? [])).size > 1,
  )
  return rows.map(({ cells }) => {
    const entries = columns.map(({ name, read }, at): [string, Json] => {
      const text = cells[at] ?? ''
      const number = CODE.test(text) || (hasMixedSigns[at] && signIn(text)) ? undefined : read(text)
      return [name, number === undefined ? text || null : readNumber(number)]
    })
    return withOrder(Object.fromEntries(entries), table.columns)
  })
}
