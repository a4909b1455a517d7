import { type CsvRecord, checkSize, countFilled, nameColumns, readRecords, unwrapCell } from '../documents/csv-records'
import { quoteList } from '../documents/quote-list'
import { withOrder } from '../json/key-order'
import { textTooLarge } from '../text-fields'
import { type ConfirmedCsv, DELIMITERS } from './schema'
import { type Source, sourceChanged } from './source'
import { dateInLine, type LinesAround, matchesLine, TITLE_DATE } from './titles'

export const MAX_CELLS = 500_000

/** A CSV file as a list of records, with the columns and the rows that they came from. */
export interface CsvSource extends Source {
  columns: string[]
  /** The number of cells in the header, which exceeds that of the columns if it ends with a delimiter. */
  width: number
  records: CsvRecord[]
}

/** Splits a file into rows of trimmed cells. @throws {Fault} `not_csv`, `text_too_large`. */
export function splitCsv(file: string, delimiter: ConfirmedCsv['delimiter']): CsvRecord[] {
  const text = file.replace(/\r\n?/g, '\n')
  if (delimiter !== 'spaces')
    return readRecords(text, DELIMITERS[delimiter]).map(({ number, cells }) => ({ number, cells: cells.map(unwrapCell) }))
  const lines = text.split('\n')
  checkSize(lines.length, 0)
  return lines.map((line, at) => ({ number: at + 1, cells: line.replace(/^#\s/, '').trim().split(/\s+/) }))
}

/** Returns a row as `lines` holds it. */
export const lineOf = ({ cells }: CsvRecord): string => cells.filter((cell) => cell !== '').join(', ')

/** Opens a CSV file whose header must have the `required` columns. @throws {Fault} `source_changed`, `not_csv`, `text_too_large`. */
export function openCsv(file: string, layout: ConfirmedCsv, required: readonly string[]): CsvSource & { around: LinesAround } {
  const all = splitCsv(file, layout.delimiter)
  const named = required.filter((name) => layout.dateLine === undefined || name !== TITLE_DATE)
  const header = layout.headerRow === 0 ? undefined : findHeader(all, layout.headerRow, named)
  const records = all.slice(header?.number ?? 0).filter((record) => countFilled(record) > 0)
  const lost = layout.lines?.find((line) => !all.some((record) => matchesLine(lineOf(record), line)))
  if (lost !== undefined) throw sourceChanged(`The file no longer has the line “${lost.slice(0, 200)}”.`)
  const width = header?.cells.length ?? layout.width ?? 1
  checkSize(0, width)
  const columns = header ? nameColumns(header.cells) : Array.from({ length: width }, (_, at) => String(at + 1))
  const notes = width > 1 ? records.filter((record) => countFilled(record) === 1) : []
  const around: LinesAround = [all.slice(0, (header?.number ?? 1) - 1).map(lineOf), notes.map(lineOf)]
  const date = layout.dateLine === undefined ? undefined : dateInLine(around, layout.dateLine)
  function checkRow(index: number) {
    const { number, cells } = records[index] ?? { number: 0, cells: [] }
    // A single cell, such as a heading, cannot have moved.
    if (cells.length > 1 && !(layout.extraCells ?? [0]).includes(cells.length - width))
      throw sourceChanged(`Row ${number} has ${cells.length} cells instead of ${width}: ${quoteList(cells)}.`)
    if (layout.endsWithLineBreak && number === all.length)
      throw sourceChanged(`The file no longer ends with a line break, so row ${number} may be cut off.`)
  }
  return { ...tableSource(columns, records, width, checkRow, date), around }
}

/** Returns the rows of a table as a list of records, each with the `date` of its title. @throws {Fault} `text_too_large`. */
export function tableSource(
  names: string[],
  records: CsvRecord[],
  width: number,
  checkRow: (index: number) => void,
  date?: string,
): CsvSource {
  const columns = date === undefined ? names : [...names, TITLE_DATE]
  if (records.length * columns.length > MAX_CELLS) throw textTooLarge(`${MAX_CELLS} cells`)
  return {
    columns,
    width,
    records,
    tree: records.map(({ cells }) =>
      withOrder(Object.fromEntries(columns.map((name, at) => [name, (at < names.length ? cells[at] : date) ?? ''])), columns),
    ),
    describe: ([index, column]) =>
      index === undefined ? 'The file' : `${column === undefined ? 'Row' : `“${column}” in row`} ${records[Number(index)]?.number}`,
    checkRow,
  }
}

function findHeader(records: readonly CsvRecord[], confirmedRow: number, required: readonly string[]): CsvRecord {
  let best: { row: number; names: string[]; lacking: readonly string[] } | undefined
  for (const record of [...records.slice(confirmedRow - 1, confirmedRow), ...records.slice(0, confirmedRow + 100)]) {
    const names = nameColumns(record.cells)
    const lacking = required.filter((name) => !names.includes(name))
    if (lacking.length === 0) return record
    if (names.length > 0 && lacking.length < (best?.lacking.length ?? Infinity)) best = { row: record.number, names, lacking }
  }
  const found = best ? `Row ${best.row} has ${quoteList(best.names)}.` : 'The file is empty.'
  throw sourceChanged(`There is no column ${quoteList(best?.lacking ?? required)}. ${found}`)
}
