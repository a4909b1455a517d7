import { ROW, type Step, stepsOf } from '../../../bricks/kit/confirmed/path'
import { timeReader } from '../../../bricks/kit/confirmed/read-time'
import { looksNumeric } from '../../../bricks/kit/confirmed/read-value'
import type { Confirmed, ConfirmedRows, ConfirmedTime } from '../../../bricks/kit/confirmed/schema'
import { find, type Row, rowsAt, type Source, textAt } from '../../../bricks/kit/confirmed/source'
import { TITLE_DATE } from '../../../bricks/kit/confirmed/titles'
import { quoteList } from '../../../bricks/kit/documents/quote-list'
import type { ListOnPath } from './analyze-list'
import type { Findings } from './choices'
import { attempt, fieldsOfRow } from './fields'
import { isMarkedNumber, isPlaceholder } from './propose-number'
import { isTimeText, timeTextOf } from './propose-time'

const MS_PER_UNIT = { s: 1000, ms: 1, us: 1e-3, ns: 1e-6, date: 1, period: 1 }

/** Counts the rows at each end that are notes: they have no number, and neither a label with a mark for a missing value nor a time. */
export function countNotes(
  source: Source,
  steps: readonly Step[],
  { rows, time }: ListOnPath,
): Pick<ConfirmedRows, 'notesAbove' | 'notesBelow'> {
  const isData = (row: Row) => {
    const text = textAt(source, steps, row) ?? ''
    if (looksNumeric(text)) return true
    if (time.length > 0) return isTimeText(timeTextOf(source, time, row))
    // A number with a footnote mark is data, although it cannot be read.
    if (isMarkedNumber(text)) return true
    const filled = fieldsOfRow(source, steps.slice(0, steps.indexOf(ROW) + 1), row).filter((field) => field.text !== '')
    return isPlaceholder(text) && (filled.length > 1 || find(source, steps, row).value === null)
  }
  if (!rows.some((row) => looksNumeric(textAt(source, steps, row)))) return {}
  const [notesAbove, notesBelow] = [rows.findIndex(isData), rows.length - 1 - rows.findLastIndex(isData)]
  return { ...(notesAbove > 0 && { notesAbove }), ...(notesBelow > 0 && { notesBelow }) }
}

/** Names the rows that a run takes for notes, and counts those that its filter rejects. A note that may hold a number is a doubt. */
export function describeLeftOut(source: Source, { value, rows: rule }: Confirmed, { doubts }: Findings): string[] {
  if (!rule) return []
  const steps = stepsOf(value.path)
  const all = attempt(() => rowsAt(source, steps)) ?? []
  const notes = all.filter((_, at) => at < (rule.notesAbove ?? 0) || at >= all.length - (rule.notesBelow ?? 0))
  const cellsOf = (row: Row) => fieldsOfRow(source, steps.slice(0, steps.indexOf(ROW) + 1), row).flatMap(({ text }) => text || [])
  const quote = (rows: readonly Row[]) => quoteList(rows.slice(0, 13).map((row) => cellsOf(row).join(', ')))
  const suspects = notes.filter((row) => rule.take === 'all' && /\d/.test(textAt(source, steps, row) ?? ''))
  if (suspects.length > 0) doubts.push(`These rows do not count, because their value is not a number: ${quote(suspects)}.`)
  const filter = Object.entries(rule.take === 'one' ? {} : (rule.where ?? {})).map(([path, text]) => ({ field: stepsOf(path), text }))
  const rejected = all.filter((row) => filter.some(({ field, text }) => textAt(source, field, row) !== text))
  const named = rule.take === 'all' ? `: ${quote(rejected)}` : ''
  return [
    ...(notes.length > 0 ? [`These rows are notes, and are left out: ${quote(notes)}.`] : []),
    ...(rejected.length > 0 ? [`The filter leaves out ${rejected.length} of ${all.length} rows${named}.`] : []),
  ]
}

/** Whether the numbered periods of one date ascend, which they may do although the dates descend. */
function periodsAscend(source: Source, { fields }: ListOnPath, data: readonly Row[], orders: readonly number[]): boolean | undefined {
  const period = fields.find(({ name, text }) => /\b(?:hour|hora|period|interval)\b/.test(name) && /^\d{1,3}$/.test(text))
  const at = orders.findIndex((order, index) => order === orders[index + 1])
  const step = period && Number(textAt(source, period.steps, data[at + 1])) - Number(textAt(source, period.steps, data[at]))
  return step ? step > 0 : undefined
}

/** Proposes which single row is read: the only match, the newest of a series, or else the first or the last. */
export function proposeTake(
  source: Source,
  {
    list,
    steps,
    data,
    time,
    nowMs,
  }: { list: ListOnPath; steps: readonly Step[]; data: readonly Row[]; time: ConfirmedTime | undefined; nowMs: number },
  chosen: ConfirmedRows['take'] | undefined,
  { doubts }: Findings,
): Pick<ConfirmedRows, 'take' | 'ties'> & { row: Row | undefined } {
  // A table of one day’s rows may get those of the next day.
  const isDaily = time?.example !== undefined && !time.example.includes(':') && !list.isDated
  const isDated =
    time?.paths.some((path) => path.includes('[*]') && !path.includes(TITLE_DATE)) &&
    (list.time.length > 0 || chosen === 'newest' || chosen === 'oldest' || (data.length === 1 && isDaily))
  if (time && isDated && (chosen === undefined || chosen === 'newest' || chosen === 'oldest')) {
    const times = timeReader(source, time, { rows: data, nowMs })
    const orders = data.map(times.orderOf)
    const isAscending = (orders[0] ?? 0) <= (orders.at(-1) ?? 0)
    // Rows that wait for their measurement are no forecast, and neither is a history with a rate for next week.
    const isFilled = (row: Row) => !isPlaceholder(textAt(source, steps, row)?.trim() ?? '')
    const ends = [data.find(isFilled) ?? data[0], data.findLast(isFilled) ?? data.at(-1)]
    const [oldest, newest] = isAscending ? ends : ends.toReversed()
    const daysAhead = (row: Row | undefined) => (Date.parse(times.textOf(row)) - nowMs) / 86_400_000
    const isForecast = daysAhead(newest) > 1 && daysAhead(oldest) > -2
    const take = chosen ?? (isForecast && oldest?.key === list.row.key ? 'oldest' : 'newest')
    // Trades that are seconds apart will sooner or later have the same time.
    const gapsMs = orders.slice(1, 20).map((order, at) => Math.abs(order - (orders[at] ?? 0)) * MS_PER_UNIT[time.format])
    const hasTies = new Set(orders).size > 1 && gapsMs.some((ms) => ms < 60_000)
    const ties =
      ((hasTies ? periodsAscend(source, list, data, orders) : undefined) ?? isAscending) === (take === 'newest') ? 'last' : 'first'
    if (hasTies) doubts.push(`Of several rows with the same time, a run reads the ${ties}.`)
    return { take, row: take === 'newest' ? newest : oldest, ...(hasTies && { ties }) }
  }
  const take = chosen ?? (data.length === 1 ? 'one' : data[0]?.key === list.row.key ? 'first' : 'last')
  if (take === 'first' || take === 'last') doubts.push(`A run reads the ${take} row, so a change of the order would go unnoticed.`)
  return { take, row: data.at(take === 'last' ? -1 : 0) }
}
