import Papa from 'papaparse'
import { Fault } from '../fault'
import { textTooLarge } from '../text-fields'

/** One row of a file. `number` counts from 1, as a spreadsheet does. */
export interface CsvRecord {
  number: number
  cells: string[]
  /** Set in a table aligned by spaces, for a row whose words cannot be assigned to the columns. */
  isUnaligned?: true
}

export const MAX_ROWS = 100_000
const MAX_COLUMNS = 1000

function parse(text: string, delimiter: string, preview: number) {
  const split = (by: string) => Papa.parse<string[]>(text, { delimiter: by, newline: '\n', preview })
  const plain = split(delimiter)
  // In a file written as `a, "b"`, the space is part of the delimiter. Otherwise the quote would not open a field.
  const isSpaced = plain.data.some((cells) => cells.some((cell) => cell.startsWith(' "'))) && !text.includes(`${delimiter}"`)
  return isSpaced ? split(`${delimiter} `) : plain
}

const toRecords = (rows: readonly string[][]): CsvRecord[] =>
  rows.map((cells, at) => ({ number: at + 1, cells: cells.map((cell) => cell.trim()) }))

/** Splits the first rows of a file and ignores errors, to try out a delimiter. */
export const previewRecords = (text: string, delimiter: string, rows: number): CsvRecord[] =>
  toRecords(parse(text.slice(0, 262_144), delimiter, rows).data)

/** Splits a text with `\n` line breaks into rows of trimmed cells. @throws {Fault} `not_csv`, `text_too_large`. */
export function readRecords(text: string, delimiter: string): CsvRecord[] {
  const { data, errors } = parse(text, delimiter, MAX_ROWS + 2)
  const [error] = errors
  if (error)
    throw new Fault('not_csv', `A quoted field in row ${(error.row ?? 0) + 1} is not closed properly.`, {
      remedy: 'Check the source: the file may be truncated, or use another delimiter.',
    })
  checkSize(
    data.length,
    data.reduce((widest, cells) => Math.max(widest, cells.length), 0),
  )
  return toRecords(data)
}

/** A row whose cells are not trimmed yet. `end` is its position in the text, and `isBroken` says that a quote is not closed properly. */
export type ScannedRecord = CsvRecord & { end: number; isBroken: boolean }

/** Splits a text with `\n` line breaks row by row, without keeping the rows and so without a limit, until `visit` returns `stop`. */
export function scanRecords(text: string, delimiter: string, visit: (record: ScannedRecord) => 'stop' | undefined): void {
  const start = text.slice(0, 262_144)
  // As in `parse`, the space in `a, "b"` is part of the delimiter, unless a delimiter outside quotes lacks it.
  const lacksSpace = () =>
    start
      .replace(/"[^"]*"/g, '"')
      .split(delimiter)
      .slice(1)
      .some((cell) => /^\S/.test(cell))
  let number = 0
  Papa.parse<string[]>(text, {
    delimiter: start.includes(`${delimiter} "`) && !lacksSpace() ? `${delimiter} ` : delimiter,
    newline: '\n',
    step({ data, errors, meta }, parser) {
      if (visit({ number: ++number, cells: data, end: meta.cursor, isBroken: errors.length > 0 }) === 'stop') parser.abort()
    },
  })
}

/** Returns the text of a cell that is written as `="…"`, with which exports stop a spreadsheet from converting it. */
export const unwrapCell = (cell: string): string => (cell[0] === '=' ? cell.replace(/^="(.*)"$/, '$1') : cell)

/** Refuses a table beyond the limits. @throws {Fault} `text_too_large`. */
export function checkSize(lines: number, columns: number): void {
  if (lines > MAX_ROWS + 1) throw textTooLarge(`${MAX_ROWS} rows`)
  if (columns > MAX_COLUMNS) throw textTooLarge(`${MAX_COLUMNS} columns`)
}

/** Returns how many cells of a row are not empty. */
export const countFilled = ({ cells }: CsvRecord): number => cells.filter((cell) => cell !== '').length

/** Names the columns of a header row. An unnamed column is named by its position, and duplicates become `Price (1)` and `Price (2)`. */
export function nameColumns(cells: readonly string[]): string[] {
  const names = cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1).map((cell, at) => cell || String(at + 1))
  const taken = new Set(names)
  return names.map((name, at) => {
    if (names.indexOf(name) === at && names.lastIndexOf(name) === at) return name
    let count = 1
    while (taken.has(`${name} (${count})`)) count++
    taken.add(`${name} (${count})`)
    return `${name} (${count})`
  })
}
