import { isClock } from '../../../../../bricks/kit/time/calendar-text'
import { findSeries, SAMPLE } from '../../../../workflow/source/table/layout'
import { isMissingCell, readNumberCell } from '../../../../workflow/source/table/number-cell'
import { createTimeReader, type TimeCell } from '../../../../workflow/source/table/time-cell'
import { invalidCsv, quoteCell } from './answers'

/** What the first rows show of a column. */
export interface CsvColumn {
  /** Counts from 1. */
  number: number
  /** Empty without a header. */
  name: string
  /** What most of its cells are. A `unix` or `serial` column may also be one of ordinary numbers. */
  kind: TimeCell['kind'] | 'clock' | 'number' | 'text' | 'empty'
  cells: readonly string[]
  example: string
}

export interface CsvTable {
  delimiter: string
  /** The rows above the data, including the header. */
  skippedRows: number
  hasHeader: boolean
  columns: CsvColumn[]
}

/** A price can look like a serial date and a volume like a Unix time, so calendar text counts most in finding the time column. */
const TIME_WEIGHTS = { calendar: 4, unix: 3, serial: 2 }

/** Describes the columns of a history from its first rows. @throws {Fault} `history_csv_invalid`. */
export function describeTable(text: string): CsvTable {
  const series = findSeries(text, TIME_WEIGHTS)
  if (!series) throw noTable(text)
  const { delimiter, header, dated, firstRow } = series
  const readTime = createTimeReader()
  const width = header?.cells.length ?? Math.max(...dated.map(({ cells }) => cells.length))
  const columns = Array.from({ length: width }, (_, at): CsvColumn => {
    const cells = dated.map((row) => row.cells[at] ?? '')
    const filled = cells.filter((cell) => !isMissingCell(cell))
    return { number: at + 1, name: header?.cells[at] ?? '', kind: kindOf(filled, readTime), cells, example: filled[0] ?? '' }
  })
  return { delimiter, skippedRows: firstRow - 1, hasHeader: header !== undefined, columns }
}

function noTable(text: string) {
  const lines = text.slice(0, SAMPLE.characters).split('\n')
  const at = lines.findIndex((line) => /\d/.test(line))
  const example = at < 0 ? '' : ` Row ${at + 1} is ${quoteCell(lines[at] ?? '')}.`
  const isOnlyHeader = at < 0 && /^[^\n<[{]+[,;\t][^\n]+$/.test(text.trim())
  if (isOnlyHeader) return invalidCsv('The file has a header, but no rows below it.', 'Export it again, for a period that has data.')
  return invalidCsv(
    text.trim() ? `None of the first ${SAMPLE.rows} rows has both a complete date and a value.${example}` : 'The file is empty.',
    'Use one column for times with their year, such as 2026-11-22 14:32, and one for values. Write a time zone as an offset.',
  )
}

function kindOf(cells: readonly string[], readTime: ReturnType<typeof createTimeReader>): CsvColumn['kind'] {
  if (cells.length === 0) return 'empty'
  const kinds = cells.map((cell) => (isClock(cell) ? 'clock' : (readTime(cell)?.kind ?? (readNumberCell(cell) ? 'number' : 'text'))))
  const count = (...among: string[]) => kinds.filter((kind) => among.includes(kind)).length
  const majorityKind = (['calendar', 'clock', 'unix', 'serial'] as const).find((kind) => count(kind) * 2 >= cells.length)
  return majorityKind ?? (count('number', 'unix', 'serial') > 0 ? 'number' : 'text')
}
