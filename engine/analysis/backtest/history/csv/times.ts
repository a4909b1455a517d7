import { DATE_ORDER_NAMES, type DateOrder } from '../../../../../bricks/kit/time/date-order'
import { countOf, MINUTE_MS } from '../period'
import { CSV_CHOICES, type CsvAnswers, invalidCsv, nameColumn, OpenQuestion, quoteCell } from './answers'
import { checkNotRanges, checkNotSwapped } from './check-times'
import type { CsvColumn } from './columns'
import { type DataRow, notATime } from './rows'
import { createZoneConverter } from './zone'

/** A row with its time in Unix ms, and its local wall-clock time as if that were UTC. */
export interface TimedRow {
  row: DataRow
  timeMs: number
  wallMs: number
}

const ZONE_IN_HEADER = /(?:UTC|GMT)[+−-]\d\d?(?::?\d\d)?/i

const wallMsOf = ({ time }: DataRow, order: DateOrder): number => time.date[order] + time.clockMs

/** Resolves the rows’ times. The result has the file’s order, or its reverse if the newest row is first. @throws {OpenQuestion | Fault} */
export function readTimes(rows: readonly DataRow[], column: CsvColumn, answers: CsvAnswers, notes: string[]): TimedRow[] {
  checkOneKind(rows, column)
  checkNotRounded(rows, column)
  const order = chooseOrder(rows, column, answers.dateOrder)
  checkNotSwapped(rows, column, order)
  checkNotRanges(rows, column)
  const timed = rows.map((row) => {
    const wallMs = wallMsOf(row, order)
    return { row, wallMs, timeMs: wallMs - (row.time.offsetMs ?? 0) }
  })
  const direction = timed.reduce((sum, { timeMs }, at) => sum + Math.sign(timeMs - (timed[at - 1]?.timeMs ?? timeMs)), 0)
  if (direction < 0) timed.reverse()
  if (rows[0]?.time.kind === 'serial') notes.push('The times are read as a spreadsheet’s serial dates, in the 1900 date system.')
  const local = timed.filter(({ row }) => row.time.offsetMs === undefined)
  const zone = answers.zone ?? ZONE_IN_HEADER.exec(column.name)?.[0]
  if (zone !== undefined) applyZone(local, column, zone, notes)
  if (local.length > 0) notes.push(`Times without a time zone are read as ${zone ?? 'UTC'}.`)
  else if (answers.zone !== undefined) notes.push(`The times have their own time zone, so ${answers.zone} is not used.`)
  return timed
}

/** A spreadsheet in another locale converts only the dates that it can read, and swaps their day and month. */
function checkOneKind(rows: readonly DataRow[], column: CsvColumn): void {
  const [first] = rows
  const other = rows.find(({ time }) => time.kind !== first?.time.kind)
  if (first && other)
    throw invalidCsv(
      `Row ${other.number}, ${nameColumn(column)}: ${quoteCell(other.timeText)} is another kind of time than ${quoteCell(first.timeText)} in row ${first.number}.`,
      'Give the whole column one format. If a spreadsheet converted only some dates, check their day and month.',
    )
}

/** Excel saves a long number with six digits, as 1.70407E+12. LibreOffice also uses an exponent, but drops only trailing zeros. */
function checkNotRounded(rows: readonly DataRow[], column: CsvColumn): void {
  const scientific = rows.filter(({ time, timeText }) => time.kind === 'unix' && /e/i.test(timeText))
  const [first] = scientific
  const digits = scientific.reduce((max, { timeText }) => Math.max(max, timeText.replace(/0*e.*|\D/gi, '').length), 0)
  if (!first || digits >= 10 || (digits >= 8 && scientific.every(({ time }) => time.clockMs % MINUTE_MS === 0))) return
  throw invalidCsv(
    `Row ${first.number}, ${nameColumn(column)}: a spreadsheet has rounded the timestamp to ${quoteCell(first.timeText)}, so the time is lost.`,
    'Use the original download, or format the column as a number without decimals before you save it.',
  )
}

/** Only impossible dates rule out an order. Regular steps do not, because 01/02 and 01/03 can be two days or two months. */
function chooseOrder(rows: readonly DataRow[], column: CsvColumn, answer: string | undefined): DateOrder {
  const orders = CSV_CHOICES.dateOrder.filter((order) => answer === undefined || order === answer)
  const trials = orders.map((order) => ({ order, invalidRow: rows.find((row) => Number.isNaN(wallMsOf(row, order))) }))
  const possible = trials.flatMap(({ order, invalidRow }) => (invalidRow ? [] : [order]))
  const [order] = possible
  if (order === undefined) throw noOrderFits(rows, trials, column)
  const differing = (count: number) => rows.find(({ time }) => new Set(possible.map((one) => time.date[one])).size >= count)
  const example = possible.length > 1 ? (differing(possible.length) ?? differing(2)) : undefined
  if (!example) return order
  const format = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' })
  throw new OpenQuestion({
    setting: 'dateOrder',
    text: `Which date is ${quoteCell(example.timeText)} in row ${example.number}, ${nameColumn(column)}?`,
    choices: possible.map((one) => ({ answer: one, meaning: `${format.format(example.time.date[one])} (${DATE_ORDER_NAMES[one]})` })),
  })
}

function noOrderFits(
  rows: readonly DataRow[],
  trials: readonly { order: DateOrder; invalidRow: DataRow | undefined }[],
  column: CsvColumn,
) {
  const invalid = rows.find((row) => CSV_CHOICES.dateOrder.every((order) => Number.isNaN(wallMsOf(row, order))))
  if (invalid) return notATime(invalid, column)
  const reasons = trials
    .slice(0, 2)
    .map(
      ({ order, invalidRow }) =>
        `${quoteCell(invalidRow?.timeText ?? '')} in row ${invalidRow?.number} is not a date with the ${DATE_ORDER_NAMES[order]}`,
    )
  return invalidCsv(`In ${nameColumn(column)}, ${reasons.join(', and ')}.`, 'Write all dates in the same order, and choose that order.')
}

function applyZone(rows: readonly TimedRow[], column: CsvColumn, zone: string, notes: string[]): void {
  const convert = createZoneConverter(zone)
  let previousMs = Number.NEGATIVE_INFINITY
  let repeated = 0
  for (const timed of rows) {
    const [earlier, later] = convert(timed.wallMs)
    if (earlier === undefined)
      throw invalidCsv(
        `Row ${timed.row.number}, ${nameColumn(column)}: ${quoteCell(timed.row.timeText)} does not exist in ${zone}, whose clocks skip it.`,
        'Check the time zone. The file may be in UTC, or have a fixed offset such as +01:00.',
      )
    if (later !== undefined) repeated++
    previousMs = later !== undefined && earlier <= previousMs ? later : earlier
    timed.timeMs = previousMs
  }
  if (repeated > 0) notes.push(`The clocks went back, so the order of the rows decides the time of ${countOf(repeated, 'row')}.`)
}
