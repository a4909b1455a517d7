import { nameColumns } from '../../documents/csv-records'
import { quoteList } from '../../documents/quote-list'
import { Fault } from '../../fault'
import { textTooLarge } from '../../text-fields'
import { columnsOf } from '../describe'
import { type CsvSource, MAX_CELLS, tableSource } from '../open-csv'
import { stepsOf } from '../path'
import type { Confirmed, ConfirmedHtml } from '../schema'
import { sourceChanged } from '../source'
import { dateInLine, datesIn, matchesLine, TITLE_DATE } from '../titles'
import { describeMarkup, findNewMarkup, type NumberCell, readNumberCell } from './number-cell'
import { type Cell, MAX_CELL_LENGTH, type PageTable, readPage } from './page-tables'

/** Returns the one date that column names such as “Rate on 20.11.2026” have. A column that is only a date belongs to a series. */
function dateOfHeader(names: readonly string[]): string | undefined {
  const [date, other] = new Set(names.flatMap(datesIn))
  return date && !other && !names.includes(date) ? date : undefined
}

/** Returns a table’s column names, with “…” for the table’s date and any time after it. */
export function headerOf(table: PageTable, headerRows: number): string[] {
  const names = joinHeader(table, headerRows)
  const date = dateOfHeader(names)
  return date ? names.map((name) => name.replace(date, '…').replace(/…,? \d\d?:[\d:]+(?: ?[AaPp][Mm])?(?: [A-Z]{1,3}T\b)?/, '…')) : names
}

/** Joins the names of several header rows, as in “Cash Buy”. */
function joinHeader({ rows }: PageTable, headerRows: number): string[] {
  const header = rows.slice(0, headerRows)
  const width = rows.slice(0, headerRows || 1).reduce((most, row) => Math.max(most, row.length), 0)
  return Array.from({ length: width }, (_, at) => [...new Set(header.flatMap((row) => row[at]?.text || []))].join(' ').slice(0, 200))
}

const namesOf = (table: PageTable, headerRows: number): string[] =>
  nameColumns(headerOf(table, headerRows).map((name, at) => name || String(at + 1)))

/** Whether a table is as it was confirmed, and has the `required` columns. */
export function fitsTable(
  table: PageTable,
  { headerRows, width, columns = [], titles = [], sections = [], labels = [], id, hidden }: ConfirmedHtml,
  required: readonly string[],
): boolean {
  if (table.rows.length <= headerRows || table.isHidden !== (hidden ?? false) || table.id !== (id ?? table.id)) return false
  const names = namesOf(table, headerRows)
  return (
    names.length === (width ?? names.length) &&
    [...required, ...columns].every((name) => name === TITLE_DATE || names.includes(name)) &&
    labels.every((label) => table.rows.some((row) => row.some((cell) => cell?.text === label))) &&
    sections.every((pattern) => table.outline.some((heading) => matchesLine(heading, pattern))) &&
    titles.every((pattern) => [...table.titles, table.lead].some((title) => matchesLine(title, pattern)))
  )
}

/** Returns the first column name or title of a table that has a date. */
export const datedTitleOf = (table: PageTable, headerRows: number): string | undefined =>
  [dateOfHeader(joinHeader(table, headerRows)) ?? '', ...table.titles, table.lead].find((text) => datesIn(text).length > 0)

/** A page’s table as a list of records. `markupAt` describes the digits of a record’s number. */
interface TableSource extends CsvSource {
  markupAt(index: number): string[]
}

/**
 * Opens a table as a CSV file is opened. No cell of the column `counted` may span rows, and the digits in the column `numbers` must have
 * the confirmed markup. @throws {Fault} `not_csv`, `text_too_large`.
 */
export function openTable(
  table: PageTable,
  { headerRows, dateLine, digitsIn = [] }: ConfirmedHtml,
  { counted, numbers }: { counted?: unknown; numbers?: unknown } = {},
): TableSource {
  if (table.isCutOff)
    throw new Fault('not_csv', 'The web page ends inside the table, so it may be cut off.', {
      remedy: 'Check the source, or try again.',
      retry: true,
    })
  const names = namesOf(table, headerRows)
  const [date, otherDate] = new Set(
    dateLine !== undefined ? [dateInLine(table.around, dateLine)] : datesIn(datedTitleOf(table, headerRows) ?? ''),
  )
  const added = date && !otherDate && !names.includes(TITLE_DATE) ? [date] : []
  const [header = []] = table.rows
  const isHeader = (row: typeof header) => row.length === header.length && row.every((cell, at) => cell?.text === header[at]?.text)
  // Long tables repeat their header.
  const rows = table.rows.slice(headerRows).filter((row) => headerRows === 0 || !isHeader(row))
  if (rows.length * names.length > MAX_CELLS) throw textTooLarge(`${MAX_CELLS} cells`)
  const isNote = (row: PageTable['rows'][number]) => names.length > 1 && new Set(row).size === 1
  const numbersAt = typeof numbers === 'string' ? names.indexOf(numbers) : -1
  // A cell that spans many rows is read once.
  const numberCells = new Map<Cell | undefined, NumberCell>()
  for (const { [numbersAt]: cell } of rows) if (cell && !numberCells.has(cell)) numberCells.set(cell, readNumberCell(cell.element))
  const textOf = (cell: Cell | undefined) => numberCells.get(cell)?.text.slice(0, MAX_CELL_LENGTH) ?? cell?.text ?? ''
  const markupAt = (index: number) => numberCells.get(rows[index]?.[numbersAt])?.markup ?? []
  const records = rows.map((row, at) => ({
    number: headerRows + at + 1,
    cells: isNote(row) ? [row[0]?.text ?? ''] : [...names.map((_, column) => textOf(row[column])), ...added],
  }))
  const columns = [...names, ...added.map(() => TITLE_DATE)]
  const countedAt = typeof counted === 'string' ? names.indexOf(counted) : -1
  const source = tableSource(columns, records, columns.length, (index) => {
    const [row = [], number] = [rows[index], records[index]?.number]
    if (!isNote(row) && row.length !== names.length)
      throw sourceChanged(`Row ${number} of the table has ${row.length} cells instead of ${names.length}.`)
    if (row[countedAt]?.text && row[countedAt] === rows[index - 1]?.[countedAt])
      throw sourceChanged(`Row ${number} of the table shares its value with the row above, so the value would count twice.`)
    const markup = findNewMarkup(markupAt(index), digitsIn)
    if (markup) throw sourceChanged(`The number in row ${number} of the table now has ${describeMarkup(markup)}.`)
  })
  return { ...source, markupAt }
}

/** Opens the one table of a page that fits the confirmation. @throws {Fault} `source_changed`, `not_csv`, `text_too_large`. */
export function openHtml(text: string, html: ConfirmedHtml, confirmed: Confirmed): CsvSource {
  const { title, tables } = readPage(text)
  const required = columnsOf(confirmed)
  const [table, ...others] = tables.filter((each) => fitsTable(each, html, required))
  const column = stepsOf(confirmed.value.path).at(-1)
  const checked = { counted: confirmed.rows?.take === 'all' && column, numbers: confirmed.value.as === 'decimal' && column }
  if (table && others.length === 0) return openTable(table, html, checked)
  const page = title ? `The web page “${title}”` : 'The response'
  if (tables.length === 0) throw sourceChanged(`${page} has no table. It may be a login or an error page.`)
  const wanted = [
    `the columns ${quoteList([...new Set([...required, ...(html.columns ?? [])])].filter((name) => name !== TITLE_DATE))}`,
    html.width && `${html.width} columns in all`,
    html.titles && `the title ${quoteList(html.titles)}`,
    html.sections && `the heading ${quoteList(html.sections)}`,
    html.labels && `the row ${quoteList(html.labels)}`,
    html.id && `the id “${html.id}”`,
  ].filter(Boolean)
  throw sourceChanged(`${page} has ${table ? `${others.length + 1} tables` : 'no table'} with ${wanted.join(' and ')}.`)
}
