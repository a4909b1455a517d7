import { scanRecords } from '../../../../../bricks/kit/documents/csv-records'
import { isSeriesName } from '../../../../workflow/source/table/column-names'
import { cleanCell } from '../../../../workflow/source/table/layout'
import { isMissingCell, readNumberCell } from '../../../../workflow/source/table/number-cell'
import { createTimeReader, type TimeCell } from '../../../../workflow/source/table/time-cell'
import { MAX_HISTORY_ROWS } from '../history'
import { countOf, tooManyRows } from '../period'
import { invalidCsv, nameColumn, quoteCell } from './answers'
import { withoutMidnight } from './choose-columns'
import type { CsvColumn, CsvTable } from './columns'

/** A row with a time. `number` counts from 1, as a spreadsheet does. */
export interface DataRow {
  number: number
  time: TimeCell
  timeText: string
  valueText: string
}

export interface ChosenColumns {
  time: CsvColumn
  clock: CsvColumn | undefined
  value: CsvColumn
}

type OtherRow = Omit<DataRow, 'time'>

const SUMMARY = /\b(?:(?:sub)?totals?|totale|sum|summe|gesamt\w*|ergebnis|average|mittelwert|moyenne|promedio)\b/i
const QUOTE_CELLS = 'Put quotes around cells that contain the delimiter, such as "1,234.5", or give every column a header.'
const MAX_FOOTER_ROWS = 20
const PROGRESS_ROWS = 20_000
/** The steps after parsing take about a fifth of the time. */
const PARSING_SHARE = 0.8

const cellOf = (cells: readonly string[], column: CsvColumn): string => cleanCell(cells[column.number - 1])

/** Converts a time of day that is a number, either a fraction of a day or digits such as 143200. Other text is returned unchanged. */
function clockTextOf(cell: string): string {
  if (!/^0(?:[.,]\d+)?$/.test(cell)) return cell.replace(/^(\d\d?)(\d\d)(\d\d)$/, '$1:$2:$3')
  const seconds = Math.round(Number(cell.replace(',', '.')) * 86_400)
  return [seconds / 3600, (seconds / 60) % 60, seconds % 60].map((part) => String(Math.floor(part)).padStart(2, '0')).join(':')
}

/** Refuses a file with too many rows before it is parsed. Lines without a digit are empty rows. @throws {Fault} `history_too_large`. */
export function checkRowCount(text: string): void {
  const line = /\d[^\n]*/g
  // The allowance is for titles and footers. `readRows` applies the exact limit.
  for (let count = 1; line.test(text); count++) if (count > MAX_HISTORY_ROWS + 1000) throw tooManyRows('The file')
}

/** Reads the rows that have a time, and notes the others. @throws {Fault} `history_csv_invalid`, `history_too_large`. */
export function readRows(text: string, table: CsvTable, chosen: ChosenColumns, notes: string[], onProgress?: (share: number) => void) {
  const readTime = createTimeReader()
  const rows: DataRow[] = []
  const skipped: OtherRow[] = []
  // A row with a value and no time is a footer only if no data follows it.
  const footer: OtherRow[] = []
  const series = table.columns.find(({ name, example }) => isSeriesName(name) && example !== '')
  const meridiem = table.columns.find(({ example }) => /^[ap]\.?m\.?$/i.test(example))
  // Spreadsheets pad the header with empty cells, so a number that its comma has split can fit into the table.
  const unnamedNext = table.delimiter === ',' && chosen.value.name !== '' && table.columns[chosen.value.number]?.name === ''
  function add(cells: readonly string[], number: number) {
    const dateText = cellOf(cells, chosen.time)
    const valueText = cellOf(cells, chosen.value)
    if (dateText === '' && valueText === '') return
    const clockText = chosen.clock && clockTextOf(cellOf(cells, chosen.clock))
    const joined = clockText ? `${withoutMidnight(dateText)} ${clockText}`.trim() : dateText
    const timeText = meridiem ? `${joined} ${cellOf(cells, meridiem)}`.trim() : joined
    const time = readTime(timeText)
    if (!time) {
      const row = { number, timeText, valueText }
      const hasValue = readNumberCell(valueText) !== undefined
      const isBroken = (hasValue ? /\d/ : /^\d/).test(timeText)
      const isSummary = cells.some((cell) => SUMMARY.test(cell))
      if (isSummary || (dateText !== '' && isMissingCell(dateText)) || (!isBroken && !hasValue)) skipped.push(row)
      else if (footer.push(row) > MAX_FOOTER_ROWS || isBroken) throw notATime(footer[0] ?? row, chosen.time)
      return
    }
    if (footer[0]) throw notATime(footer[0], chosen.time)
    if (chosen.clock && clockText === '')
      throw invalidCsv(`Row ${number} has no time of day in ${nameColumn(chosen.clock)}.`, 'Fill in the cell, or delete the row.')
    if (cells.length > table.columns.length && cells.slice(table.columns.length).some((cell) => cell.trim() !== ''))
      throw invalidCsv(
        `Row ${number} has ${cells.length} cells, but the table has ${countOf(table.columns.length, 'column')}.`,
        QUOTE_CELLS,
      )
    if (unnamedNext && /^\d+(?:\.\d+)?$/.test(cells[chosen.value.number] ?? ''))
      checkNotSplit(`${valueText},${cells[chosen.value.number]}`, number, chosen.value)
    if (series && ![series.example, ''].includes(cellOf(cells, series)))
      throw invalidCsv(
        `Row ${number}, ${nameColumn(series)}: the file has both ${quoteCell(series.example)} and ${quoteCell(cellOf(cells, series))}.`,
        'A history is one series. Delete the rows of the others.',
      )
    if (rows.push({ number, time, timeText, valueText }) > MAX_HISTORY_ROWS) throw tooManyRows('The file')
  }
  scanRecords(text, table.delimiter, ({ number, cells, end, isBroken }) => {
    if (number % PROGRESS_ROWS === 0) onProgress?.((end / text.length) * PARSING_SHARE)
    if (isBroken)
      throw invalidCsv(`A quoted cell in row ${number} is not closed properly.`, 'Correct its quotes, or export the file again.')
    if (number > table.skippedRows) add(cells, number)
  })
  const titles = table.skippedRows - (table.hasHeader ? 1 : 0)
  if (titles > 0) notes.push(`The history leaves out ${countOf(titles, 'row')} above the data.`)
  const [first] = [...skipped, ...footer]
  if (first)
    notes.push(
      `The history leaves out ${countOf(skipped.length + footer.length, 'row')} without a time, starting with row ${first.number} (${quoteCell(first.timeText || first.valueText)}).`,
    )
  return rows
}

function checkNotSplit(joined: string, row: number, column: CsvColumn): void {
  if (readNumberCell(joined))
    throw invalidCsv(`Row ${row}, ${nameColumn(column)}: ${quoteCell(joined)} may be one number or two cells.`, QUOTE_CELLS)
}

export const notATime = ({ number, timeText }: OtherRow, column: CsvColumn) =>
  invalidCsv(
    `Row ${number}, ${nameColumn(column)}: ${timeText ? `${quoteCell(timeText)} is not a valid date or time` : 'the time is missing'}.`,
    'Correct the cell or delete the row. The form 2026-11-22 14:32:00+01:00 always works.',
  )
