import { Fault, type Json, type PortValues, readNumber, withOrder } from '../kit'
import { looksNumeric } from '../kit/confirmed/read-value'
import type { PaymentFacts } from '../kit/definition/execute'
import { type CsvRecord, countFilled } from '../kit/documents/csv-records'
import { quoteList } from '../kit/documents/quote-list'
import { type OpenEnd, ROW_NOTES } from '../kit/pay-list/cells'
import { isCurrencyName } from '../kit/pay-list/currency'
import { readRowTimes } from '../kit/tables/row-times'
import { HOMONYM, isTotalLabel, TOTAL } from '../kit/tables/total-labels'
import { numberReader } from '../kit/text-fields'
import type { CsvConfig } from './config'
import { marksOf } from './decimal-mark'
import { findColumn, foldText } from './header'
import { refuseShiftedRows, refuseWideRows } from './row-widths'
import { CODE } from './select'
import { splitTable, type Table } from './table'
import { findTimeColumns, timesIn } from './times'

/** A row of another width is compared with this many others, which keeps a file of such rows from taking quadratic time. */
const COMPARED_ROWS = 50

/**
 * Reads the rows of a file that a later brick pays. Cells become numbers as in any other file, so ids and
 * filters stay the same. A doubt about one row is noted in that row, for the paying brick to refuse it alone.
 * @throws {Fault} `not_csv`, `column_missing`, `text_too_large`.
 */
export function readPayRows(
  file: string,
  config: CsvConfig,
  explain: (reason: string) => void,
  { paidFields: fields = [], paidFilters, isOnlyPaid }: PaymentFacts,
): PortValues {
  const { body, ...split } = splitTable(file, config)
  const filled = body.filter((row) => countFilled(row) > 0)
  const notes = new Set(split.notes)
  const leftOut = new Set(filled.filter((row) => isNoPayment(row, notes.has(row), row === filled.at(-1))))
  if (leftOut.size > 0) explain(`Left out as notes or totals: ${quoteList([...leftOut].map(({ cells }) => cells.join(' ').trim()))}.`)
  const table = { ...split, rows: filled.filter((row) => !leftOut.has(row)) }
  const paid = fields.map((field) => findColumn(table, field))
  refuseMissingFields(table, paidFilters)
  // The paying brick finds a cell by the exact name in its settings, whatever case the header has today. If another brick reads the
  // rows, it may miss its own field, and a filter would then pass rows that must not be paid. The names stay, so that the rows are refused.
  const names = table.columns.map((name, at) => (!isOnlyPaid || fields.includes(name) ? name : (fields[paid.indexOf(at)] ?? name)))
  const filters = Object.entries(config.where).map(([name, text]) => ({ name, text: text.trim(), at: findColumn(table, name) }))
  const used = [...paid, ...filters.map(({ at }) => at)]
  const readers = table.columns.map((_, at) => numberReader(config.decimalMark, marksOf(table, at)))
  const unterminated = isTerminated(file) ? undefined : body.at(-1)
  const hasShortRows = table.rows.some(
    (row) => row !== unterminated && row.cells.length < table.columns.length && row.cells.length > Math.max(...paid),
  )
  const sound = table.rows.slice(0, COMPARED_ROWS).filter((row) => !findSplitNumber(table, row, paid, hasShortRows))

  const read = table.rows.flatMap((row) => {
    const { cells, number } = row
    const isCut = row === unterminated && cells.length < (table.rows.at(-2)?.cells.length ?? table.columns.length)
    const damage = isCut
      ? `The file ends in the middle of row ${number}.`
      : (findSplitNumber(table, row, paid, hasShortRows) ?? findShift({ ...table, rows: sound }, row, Math.max(0, ...used), config))
    if (!damage && filters.some(({ text, at }) => foldText(cells[at] ?? '') !== foldText(text))) return []
    const respelled = filters.find(({ text, at }) => (cells[at] ?? '') !== text)
    const problem = damage ?? (respelled && `Row ${number} has “${cells[respelled.at]}” in “${respelled.name}”, not “${respelled.text}”.`)
    const converted = names.map((name, at) => ({ name, at, ...convert(cells[at] ?? '', readers[at], paid.includes(at)) }))
    const written = converted.flatMap(({ name, at, original }) => (original && paid.includes(at) ? [[name, original]] : []))
    const isOpen = row === unterminated && mayBeCutOff(row, table.columns, used)
    const added: Record<string, Json> = {
      ...(written.length > 0 && { [ROW_NOTES.written]: Object.fromEntries(written) }),
      ...(problem && { [ROW_NOTES.problem]: problem }),
      ...(isOpen && { [ROW_NOTES.endsIn]: names[cells.length - 1] ?? '' }),
    }
    const json = { ...Object.fromEntries(converted.map(({ name, value }) => [name, value])), ...added }
    return [{ row, json: withOrder(json, [...new Set([...names, ...Object.keys(added)])]) }]
  })
  const times = config.timeColumn ? timesIn(table, findTimeColumns(table, config.timeColumn)) : undefined
  return { value: read.map(({ json }) => json), ...(times && { time: readRowTimes(read, times, config.dateOrder, explain) }) }
}

const isTerminated = (file: string): boolean => /[\r\n"]\s*$/.test(file.slice(-100))

/** Whether a cut in a row’s last cell could change its payment unnoticed. An address that is cut off is no longer valid. */
function mayBeCutOff({ cells }: CsvRecord, columns: readonly string[], used: readonly number[]): boolean {
  const lacksCurrency = isCurrencyName(columns.at(-1) ?? '') && cells.at(-1) === ''
  return (lacksCurrency || used.includes(cells.length - 1)) && !/^0x[\da-f]{40}$/i.test(cells.at(-1) ?? '')
}

/**
 * Returns the end of a file without a last line break, if any of its rows would be held as the last one. The row that is last today may
 * be a draft or a total.
 * @throws {Fault} `not_csv`, `column_missing`, `text_too_large`.
 */
export function findOpenEnd(file: string, config: CsvConfig, paidFields: readonly string[]): OpenEnd | undefined {
  const { body, ...split } = splitTable(file, config)
  const last = body.at(-1)
  // A closing quote shows that a cell is complete, but many programs quote only some cells.
  const [, ...lines] = file.split(/[\r\n]+/)
  const quotesEveryRow = lines.every((line) => line.trimEnd().endsWith('"'))
  if (!last || /[\r\n]\s*$/.test(file.slice(-100)) || quotesEveryRow) return undefined
  const table = { ...split, rows: body }
  const used = [...paidFields, ...Object.keys(config.where)].map((name) => findColumn(table, name))
  if (!body.some((row) => row.cells.length >= last.cells.length && mayBeCutOff(row, table.columns, used))) return undefined
  return { column: table.columns[last.cells.length - 1] ?? '', cell: last.cells.at(-1) ?? '' }
}

/** A filter such as `@.status != "cancelled"` passes every row that lacks its field. */
function refuseMissingFields({ columns }: Table, filters: PaymentFacts['paidFilters'] = []): void {
  for (const { text, fields } of filters) {
    const missing = fields.find((field) => !columns.includes(field))
    if (missing !== undefined)
      throw new Fault(
        'column_missing',
        `There is no column “${missing}”, which the filter ${text} reads. The header has ${quoteList(columns)}.`,
        {
          remedy: 'Restore the column in the file, or write its exact name in the filter. Letter case matters.',
        },
      )
  }
}

/** A row with an address is a payment whatever it adds up to. So is a row that only lacks its address, which must be refused by name. */
function isNoPayment({ cells }: CsvRecord, isNote: boolean, isLast: boolean): boolean {
  const filled = cells.filter(Boolean)
  const [label = ''] = filled
  if (filled.some((cell) => /0x[\da-f]{6}/i.test(cell))) return false
  if (TOTAL.test(label) && !HOMONYM.test(label)) return true
  const isBareSum = isLast && filled.length === 1 && cells[0] === '' && /^\W*\d[\d\W]*$/.test(label)
  return isBareSum || (filled.length <= 2 && (isNote || (isTotalLabel(label) && cells.includes(''))))
}

/** Finds 1,200 without quotes. If rows leave off their last cell, such a row is exactly as wide as the header. */
function findSplitNumber({ delimiter, headerWidth }: Table, { cells, number }: CsvRecord, paid: readonly number[], hasShortRows: boolean) {
  if (delimiter !== ',' || (cells.length <= headerWidth && !hasShortRows)) return undefined
  const pairs = paid.flatMap((at) => (cells.length <= headerWidth && paid.includes(at + 1) ? [] : `${cells[at]},${cells[at + 1] ?? ''}`))
  const split = pairs.find((text) => /^\W*\d[\d.]*,\d/.test(text) && looksNumeric(text) && !text.includes('0x'))
  return split && `Row ${number} has “${split}”, which may be one number or two cells.`
}

function findShift(table: Table, row: CsvRecord, lastColumn: number, config: CsvConfig): string | undefined {
  try {
    refuseWideRows({ ...table, rows: [row] })
    if (row.cells.length === table.headerWidth && !row.isUnaligned) return undefined
    refuseShiftedRows({ ...table, rows: [...new Set([...table.rows, row])] }, [row], lastColumn, config)
    return undefined
  } catch (error) {
    if (error instanceof Fault) return error.message
    throw error
  }
}

function convert(
  text: string,
  read: ((text: string) => string | undefined) | undefined,
  isPaid: boolean,
): { value: Json; original?: string } {
  const isDigits = /^\d+$/.test(text)
  // As a number, a long id would be refused as inexact.
  if (CODE.test(text) || (isPaid && isDigits && !Number.isSafeInteger(Number(text)))) return { value: text }
  try {
    const number = read?.(text)
    return number === undefined ? { value: text || null } : { value: readNumber(number), ...(!isDigits && { original: text }) }
  } catch (error) {
    if (error instanceof Fault) return { value: text, original: text }
    throw error
  }
}
