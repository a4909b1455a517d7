import type { CsvRecord } from '../kit/documents/csv-records'
import { bothEnds, isDate, type RowTimes } from '../kit/tables/row-times'
import { findColumn, hasColumn } from './header'
import type { Table } from './table'

/** Returns the columns that “Time column” names: one, or several such as `Date Time` or `YY MM DD hh mm`. */
export function findTimeColumns(table: Table, setting: string): number[] {
  const { columns } = table
  const names = setting.trim().split(/[,+]/.test(setting) ? /\s*[,+]\s*/ : /\s+/)
  const isSplit = !hasColumn(columns, setting) && names.some((name) => hasColumn(columns, name))
  return (isSplit ? names : [setting]).map((name) => findColumn(table, name))
}

/** Returns the times in these columns. */
export const timesIn = ({ columns, rows }: Table, at: readonly number[]): RowTimes<{ row: CsvRecord }> => ({
  of: ({ row }) => ({ text: joinTime(row, at, columns), place: `“${at.map((column) => columns[column]).join(' ')}” in row ${row.number}` }),
  sample: bothEnds(rows).map((row) => joinTime(row, at, columns)),
})

/** Returns the times in the first column in which a row has a date, or in leading columns for the year, the month and so on. */
export function guessTimes(table: Table, { cells }: CsvRecord): RowTimes<{ row: CsvRecord }> | undefined {
  const dated = cells.slice(0, 20).findIndex(isDate)
  if (dated >= 0) return timesIn(table, [dated])
  const [parts] =
    /^#? ?(?:y+|yr|year),(?:mm?|mo|month)(?:,(?:dd?|dy|day)(?:,(?:hh|hr|hour),(?:mm|mn|minute))?)?\b/i.exec(table.columns.join()) ?? []
  return parts === undefined ? undefined : timesIn(table, [...parts.split(',').keys()])
}

/** The columns that may follow a year in place of a month, with how they complete it. */
const PARTS_OF_YEAR: readonly [name: RegExp, write: (year: string, part: number) => string][] = [
  [/^(?:q|qtr|quarter|quartal|trimestre|kwartaal)$/i, (year, part) => `${year}-Q${part}`],
  [/^(?:w|wk|week|kw|woche|semaine|semana)$/i, (year, part) => `${year}-W${String(part).padStart(2, '0')}`],
  [/^(?:half|semest(?:er|re)|halbjahr)$/i, (year, part) => `${year}-S${part}`],
  [/^(?:doy|day|jday|yday|day.?of.?year|julian.*)$/i, (year, part) => new Date(Date.UTC(Number(year), 0, part)).toISOString().slice(0, 10)],
]

/** Whole numbers in several columns are the year, month, day, hour, minute and second, in this order, unless their names say otherwise. */
function joinTime({ cells }: CsvRecord, at: readonly number[], columns: readonly string[]): string {
  const parts = at.map((column) => cells[column] ?? '')
  if (parts.includes('')) return ''
  if (parts.length < 2) return parts.join()
  // A date such as 20261120 or 2026-11-20 may be followed by a column with the hour.
  const text = parts.join(' ').replace(/^(\d{4})-?(\d\d)-?(\d\d)(?=(?: \d\d?)+$)/, '$1 $2 $3')
  const [, write] = (at.length === 2 && PARTS_OF_YEAR.find(([name]) => name.test(columns[at[1] ?? 0] ?? ''))) || []
  if (write && /^\d{4} \d{1,3}$/.test(text)) return write(text.slice(0, 4), Number(parts[1]))
  if (!/^\d{4}(?: \d\d?)+$/.test(text)) return text
  const [year, month, day, hour, minute = '00', second = '00'] = text.split(' ').map((part) => part.padStart(2, '0'))
  return `${year}-${month}${day ? `-${day}` : ''}${hour ? `T${hour}:${minute}:${second}` : ''}`
}
