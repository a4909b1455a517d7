import { Fault } from '../kit'
import { type CsvRecord, countFilled, nameColumns, previewRecords, readRecords } from '../kit/documents/csv-records'
import { textTooLarge } from '../kit/text-fields'
import { sniffFormat } from '../kit/text-format'
import { readAlignedTable } from './aligned-table'
import type { CsvConfig } from './config'
import { findLayout, type Header, hasColumn, wantedColumns } from './header'
import { dataRecords } from './notes'

/** The columns and data rows of a file. `notes` are the rows below the header that were left out. */
export interface Table extends Header {
  delimiter: string
  /** The number of cells in the header, which exceeds that of the columns if it ends with a delimiter. */
  headerWidth: number
  /** The lines above the header. */
  preamble: string[]
  rows: CsvRecord[]
  notes: CsvRecord[]
}

const MAX_CELLS = 500_000

const OTHER_FORMATS = {
  html: { name: 'a web page', remedy: 'Open the URL in a browser: the source may have responded with an error or a login page.' },
  xml: { name: 'XML', remedy: 'Read it with the XML brick, unless it is an error message.' },
  json: { name: 'JSON', remedy: 'Read it with JSON select, unless it is an error message.' },
}

/** Reads a file as a table. @throws {Fault} `not_csv`, `text_too_large`. */
export function readTable(file: string, config: CsvConfig): Table {
  const { body, ...table } = splitTable(file, config)
  const { rows, columns } = table
  const last = rows.at(-1)
  if (
    last &&
    last === body.at(-1) &&
    !last.isUnaligned &&
    last.cells.length < columns.length &&
    rows.at(-2)?.cells.length !== last.cells.length
  )
    throw new Fault(
      'not_csv',
      `The text ends in the middle of row ${last.number}, after ${last.cells.length} of ${columns.length} cells.`,
      {
        remedy: 'Check the source: the file looks truncated.',
        retry: true,
      },
    )
  return table
}

/** Splits a file that may be truncated. `body` has all rows below the header. @throws {Fault} `not_csv`, `text_too_large`. */
export function splitTable(file: string, config: CsvConfig): Table & { body: CsvRecord[] } {
  const format = sniffFormat(file)
  // Some exporters put column names in angle brackets, as in <TICKER>,<CLOSE>.
  if (format !== undefined && format !== 'csv' && !/^<\w+>[,;\t]/.test(file)) {
    const { name, remedy } = OTHER_FORMATS[format]
    throw new Fault('not_csv', `The text is ${name}, not CSV: “${file.trim().slice(0, 80)}”.`, { remedy })
  }
  const lines = file.replace(/\r\n?/g, '\n')
  const [sepLine = '', declared] = /^"?sep=([^\n"])"?[,;\t]*\n/i.exec(lines) ?? []
  const text = lines.slice(sepLine.length)
  const { delimiter, header, headerRow, body, skipped } = splitRows(text, declared, config)
  const columns = nameColumns(header)
  const rows = dataRecords(body, header)
  if (rows.length * columns.length > MAX_CELLS) throw textTooLarge(`${MAX_CELLS} cells`)
  const kept = new Set(rows)
  const notes = [...skipped, ...body.filter((record) => !kept.has(record) && countFilled(record) > 0)]
  const preamble = text.split('\n', Math.max(0, headerRow - 1))
  return { delimiter, columns, headerWidth: header.length, rows, notes, body, preamble }
}

/** Finds the header and splits the rows. */
function splitRows(text: string, declared: string | undefined, config: CsvConfig) {
  const { delimiter, headerRow, isFound } = findHeader(text, declared, config)
  // Spaces are the last resort, so that they never change how a file with a delimiter is read.
  const triesSpaces = config.delimiter === 'spaces' || (config.delimiter === 'auto' && declared === undefined && !isFound)
  const aligned = triesSpaces ? readAlignedTable(text, config) : undefined
  // If spaces were chosen, any header will do, so that the fault for a missing column can list its names.
  const chosen = aligned ?? (config.delimiter === 'spaces' ? readAlignedTable(text, { ...config, column: '', where: {} }) : undefined)
  if (chosen) return { ...chosen, delimiter: ' ' }
  const records = readRecords(text, delimiter)
  const header = records[headerRow - 1]?.cells ?? records[0]?.cells.map((_, at) => String(at + 1)) ?? []
  return { delimiter, header, headerRow, body: records.slice(headerRow), skipped: [] }
}

function findHeader(text: string, declared: string | undefined, config: CsvConfig) {
  const { delimiter, headerRow } = findLayout(text, declared, config)
  const preview = previewRecords(text, delimiter, headerRow || 1).at(-1)?.cells ?? []
  const names = nameColumns(headerRow === 0 ? preview.map((_, at) => String(at + 1)) : preview)
  const wanted = wantedColumns(config)
  const hasWanted = wanted.every((name) => hasColumn(names, name))
  const isFound = wanted.length > 0 ? hasWanted : names.length > 1 && !names.some((name) => /^\S.*\d {2}|\S {2,}\d/.test(name))
  return { delimiter, headerRow, isFound }
}
