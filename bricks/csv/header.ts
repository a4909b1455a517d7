import { describeNearest, Fault } from '../kit'
import { type CsvRecord, countFilled, previewRecords } from '../kit/documents/csv-records'
import { quoteList } from '../kit/documents/quote-list'
import { comparableForm, lowerCase } from '../kit/standards/unicode/mappings'
import type { CsvConfig } from './config'

const DELIMITERS = { tab: '\t', semicolon: ';', comma: ',', pipe: '|' }
/** The header is looked for in this many rows. */
export const SEARCHED_ROWS = 100

/** The form in which names and cells are compared: case and repeated white space are ignored. */
export const foldText = (text: string): string => lowerCase(comparableForm(text).trim().replace(/\s+/g, ' '))

/** Returns the names of the columns that a header must have, folded. */
export const wantedColumns = ({ column, where }: CsvConfig): string[] =>
  [column, ...Object.keys(where)].map(foldText).filter((name) => name !== '')

/**
 * Finds the delimiter and the number of the header row, which is 0 for a file without one. The header is the first full row that has the
 * columns named in the settings. If there is none, it is the first full row under the delimiter that splits most rows evenly.
 */
export function findLayout(text: string, declared: string | undefined, config: CsvConfig): { delimiter: string; headerRow: number } {
  const chosen = config.delimiter === 'auto' || config.delimiter === 'spaces' ? declared : DELIMITERS[config.delimiter]
  const wanted = wantedColumns(config)
  const layouts = (chosen === undefined ? Object.values(DELIMITERS) : [chosen]).map((delimiter) => {
    const records = previewRecords(text, delimiter, SEARCHED_ROWS + (config.headerRow ?? 0)).filter((record) => countFilled(record) > 0)
    const { width, rows } = commonWidth(records)
    const hasNames = ({ cells }: CsvRecord) =>
      wanted.length > 0 && wanted.every((name) => cells.some((cell) => spellings(cell).map(foldText).includes(name)))
    const candidates = config.headerRow === undefined ? records.filter(hasNames) : []
    // A row with one cell is the header of a one-column file only if no wider row has the name, because it may be a title.
    const named = candidates.find((record) => isFull(record, width)) ?? candidates.find((record) => countFilled(record) > 1)
    const header = named ?? (rows === 0 || (candidates[0] === records[0] && rows < records.length) ? candidates[0] : undefined)
    const fallback = records.find((record) => isFull(record, width)) ?? records[0]
    return {
      delimiter,
      headerRow: config.headerRow ?? (header ?? fallback)?.number ?? 1,
      namedColumns: header ? countFilled(header) : 0,
      rows,
    }
  })
  // The sort is stable, so a one-column file keeps the tab, and its commas stay inside the numbers.
  const [best] = layouts.sort((a, b) => b.namedColumns - a.namedColumns || (a.namedColumns === 1 ? 0 : b.rows - a.rows))
  return best ?? { delimiter: ',', headerRow: 1 }
}

/** Returns the most frequent number of cells above one, and how many rows have it. */
function commonWidth(records: readonly CsvRecord[]): { width: number; rows: number } {
  const counts = new Map<number, number>()
  for (const { cells } of records) if (cells.length > 1) counts.set(cells.length, (counts.get(cells.length) ?? 0) + 1)
  const [[width, rows] = [1, 0]] = [...counts].sort((a, b) => b[1] - a[1] || b[0] - a[0])
  return { width, rows }
}

/** Whether a row spans the table. Spreadsheets pad a title with delimiters, and statistics tables leave their first column unnamed. */
const isFull = (record: CsvRecord, width: number): boolean =>
  record.cells.length >= width - Number(width > 2) && countFilled(record) + Number(record.cells[0] === '') > Math.max(width / 2, 1)

/** The names of a table’s columns. */
export interface Header {
  columns: readonly string[]
}

/** Returns the columns that a name may mean. A duplicate’s number is optional. */
const columnsNamed = ({ columns }: Header, name: string): string[] =>
  columns.filter((column) => [...spellings(column), column.replace(/ \(\d+\)$/, '')].map(foldText).includes(foldText(name)))

/** The `#` that starts a commented header is optional. */
const spellings = (name: string): string[] => [name, name.replace(/^#+ ?(?=\S)/, '')]

/** Whether a header has a column with this name. */
export const hasColumn = (columns: readonly string[], name: string): boolean => columnsNamed({ columns }, name).length > 0

/** Returns the index of a column. An exact name takes precedence. @throws {Fault} `column_missing`, `column_ambiguous`. */
export function findColumn(header: Header, name: string): number {
  const { columns } = header
  if (columns.includes(name)) return columns.indexOf(name)
  const matches = columnsNamed(header, name)
  const [match] = matches
  if (match === undefined)
    throw new Fault(
      'column_missing',
      `There is no column “${name}”. The header has ${quoteList(columns)}.${describeNearest(name, columns)}`,
      {
        // The remedy says if there is no header at all.
        remedy:
          columns.length === 0
            ? 'The file is empty, or its header row is. Open the source’s URL in a browser, and check “Header row”.'
            : 'Correct the name, or check whether the source changed its columns or responded with an error.',
      },
    )
  if (matches.length > 1)
    throw new Fault('column_ambiguous', `${matches.length} columns are named “${name}”.`, { remedy: `Write one of ${quoteList(matches)}.` })
  return columns.indexOf(match)
}
