import { monthsIn } from '../../../../bricks/kit/confirmed/time/numbered-periods'
import { type CsvRecord, countFilled } from '../../../../bricks/kit/documents/csv-records'
import { isDate } from '../../../../bricks/kit/tables/row-times'
import { isPlainNumber } from '../fields'
import { isCloseName, isTimeName, isValueName } from './column-names'
import { isMissingCell, readNumberCell } from './number-cell'

/** Whether a cell is a number or a date, and so unlikely to name a column. */
export const isData = (cell: string): boolean =>
  readNumberCell(cell) !== undefined || (isPlainNumber(cell) && !/\d\p{L}/u.test(cell)) || isDate(cell)

/** Whether a text contains a day’s date, as “NAV as of 11/20/2026” does. Tomorrow, it is likely to be another. */
export const holdsDate = (text: string): boolean =>
  (text.match(/\d{4}-\d\d-\d\d|\d\d?[-./ ](?:\d\d?|\p{L}{3,9})[-./ ]\d{4}|\p{L}{3,9} \d\d?, \d{4}/gu) ?? []).some(isDate)

/** The header of a series is the last row above its data that labels one of its numbers. Of several, one with a known name wins. */
export function findSeriesHeader(above: readonly CsvRecord[], firstData: readonly string[], timeIndex: number): CsvRecord | undefined {
  const hasCell = ({ cells }: CsvRecord, test: (cell: string) => unknown) => cells.some((cell, at) => at !== timeIndex && test(cell))
  const namesTime = ({ cells }: CsvRecord) => isTimeName(cells[timeIndex] ?? '')
  const width = firstData.findLastIndex((cell) => cell !== '') + 1
  const labelled = above.filter(
    (row) => hasCell(row, (cell) => !isMissingCell(cell) && !readNumberCell(cell)) && (row.cells.length >= width || namesTime(row)),
  )
  // A row of dates, such as those of the last update, would give the columns other names tomorrow.
  const lasting = labelled.filter((row) => hasCell(row, (cell) => !isMissingCell(cell) && !isData(cell)))
  const headers = lasting.length > 0 ? lasting : labelled
  const last = headers.at(-1)
  if (!last || namesTime(last)) return last
  // A row of units may follow the header, and so may rows of data without a time.
  return (
    headers.findLast((row) => hasCell(row, (cell) => isCloseName(cell) || isValueName(cell))) ??
    headers.findLast(namesTime) ??
    // Statistics offices leave the time’s column unnamed, and put rows of metadata below the header.
    (headers.length > 2 && headers[0]?.cells[timeIndex] === '' ? headers[0] : undefined) ??
    headers.findLast((row) => !hasCell(row, readNumberCell)) ??
    last
  )
}

/** The header of any other table is the first row that spans the table, unless that row already looks like those below it. */
export function findTableHeader(records: readonly CsvRecord[], width: number): number {
  const spans = (record: CsvRecord) =>
    record.cells.length >= width - Number(width > 2) &&
    countFilled(record) + Number(record.cells[0] === '') > Math.max(width / 2, Number(width > 1))
  const full = records.filter(spans)
  const firstData = full.findIndex(({ cells }) => cells.some(isData))
  const [first, second] = full
  if (!first) return records[0]?.number ?? 1
  // Rows of metadata above a series of months or years may hold numbers too.
  const start = full.findIndex(({ cells }) => monthsIn(cells[0]))
  const ofPeriods = full
    .slice(0, Math.max(0, start))
    .findLast(
      ({ cells: [name = '', ...others] }) => (isTimeName(name) || /^(?:period|year|quarter|month)$/i.test(name)) && !others.some(isData),
    )
  if (ofPeriods && firstData < start) return ofPeriods.number
  // Lines such as “Source,Central bank” may come first. A row of units may follow the header, and has a blank or brackets.
  const above = full.slice(0, firstData < 0 ? 1 : firstData)
  const named = above.findLast(
    ({ cells }) => countFilled({ number: 0, cells }) >= width && !cells.some((cell) => /^[([#]|^(?:units?|%)$/i.test(cell)),
  )
  if (above.length > 0) return (named ?? first).number
  const namesYears = first.cells.filter(isData).every((cell) => /^(?:19|20)\d\d$/.test(cell) || isDate(cell))
  const hasNames = second?.cells.some((cell, at) => isData(cell) && /\p{L}/u.test(first.cells[at] ?? '') && !isData(first.cells[at] ?? ''))
  if (hasNames || (namesYears && !isData(first.cells[0] ?? '') && first.cells.filter(isData).length > 1)) return first.number
  // A line such as “Date,2026-11-20” may stand above the header.
  const later = full.slice(1, 20).find(({ cells }, at) => cells.every((cell) => cell !== '' && !isData(cell)) && full.length - at - 2 > at)
  return later && !isData(first.cells[0] ?? '') && first.cells.every((cell) => isDate(cell) || !isData(cell)) ? later.number : 0
}
