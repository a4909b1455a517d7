import { type CsvRecord, countFilled } from '../kit/documents/csv-records'
import { unicodePattern } from '../kit/standards/unicode/pattern'

const DATE = /^\d{4}(?:-(?:\d\d|[QHSW]\d+)(?:-\d\d)?)?$/
const NUMERIC = unicodePattern(/^[^\p{L}\d]*\d[^\p{L}]*$/u)
const NOTE_LABEL = /^(?:[#*©]\s|(?:sources?|notes?|quelle|hinweis|disclaimer|copyright)\s*(?::|$))/i

/**
 * Returns the rows below the header that hold data, without blank rows and notes. A row that could be data is kept, because a row that is
 * dropped by mistake changes a result, whereas a note that is kept causes a fault.
 */
export function dataRecords(body: readonly CsvRecord[], header: readonly string[]): CsvRecord[] {
  const records = body.filter((record) => countFilled(record) > 0)
  // Time series with an unnamed date column, such as the Bundesbank's, have rows of metadata before and after the dated rows.
  const isDated = ({ cells }: CsvRecord) => DATE.test(cells[0] ?? '')
  const series = header[0] === '' ? records.slice(Math.max(0, records.findIndex(isDated)), records.findLastIndex(isDated) + 1) : []
  if (series.length > 0 && series.every(isDated)) return series
  // In a file with one column, a blank row between values is an empty cell.
  if (header.length < 2) return body.slice(0, body.findLastIndex((record) => countFilled(record) > 0) + 1)
  const end = records.findLastIndex(
    ({ cells }) => cells.length === header.length && cells.slice(1).some((cell) => NUMERIC.test(cell)) && !isLabelled(cells),
  )
  const firstNote = records.findIndex((record, at) => at > end && startsNotes(record, records[at - 1], header.length))
  const notes = firstNote < 0 ? [] : records.slice(firstNote)
  const holdsData = notes.some(
    ({ cells }) => !isLabelled(cells) && (NUMERIC.test(cells[0] ?? '') || cells.slice(1).some((cell) => NUMERIC.test(cell))),
  )
  return firstNote < 0 || holdsData ? records : records.slice(0, firstNote)
}

const isLabelled = (cells: readonly string[]): boolean =>
  NOTE_LABEL.test(cells[0] ?? '') && !(/^\w+$/.test(cells[0] ?? '') && NUMERIC.test(cells[1] ?? ''))

function startsNotes(record: CsvRecord, previous: CsvRecord | undefined, width: number): boolean {
  const { cells, number } = record
  const followsBlank = previous !== undefined && number > previous.number + 1
  const [label = ''] = cells
  // Directly below the data, a proper name such as “Bank of America” is an item without values.
  const isName = !followsBlank && !unicodePattern(/\s(?!(?:of|and|the|for|de)\s)\p{Ll}/u).test(label)
  const isProse = countFilled(record) === 1 && label.split(/\s+/, 3).length === 3 && !isName
  if (followsBlank && (cells.length !== width || isProse)) return true
  return isLabelled(cells) || (cells.length === 1 && isProse)
}
