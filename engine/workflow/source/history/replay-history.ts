import { Fault } from '../../../../bricks/kit'
import { fieldName } from '../../../../bricks/kit/confirmed/describe'
import { stepsOf } from '../../../../bricks/kit/confirmed/path'
import { readConfirmed } from '../../../../bricks/kit/confirmed/read-confirmed'
import { timeReader } from '../../../../bricks/kit/confirmed/read-time'
import type { Confirmed, ConfirmedTime } from '../../../../bricks/kit/confirmed/schema'
import { selectRows } from '../../../../bricks/kit/confirmed/select-rows'
import { type Row, type Source, textAt } from '../../../../bricks/kit/confirmed/source'
import { readTimestamp, type Timestamp } from '../../../../bricks/kit/time/timestamp'
import type { Findings, SourceChoices } from '../choices'
import { attempt } from '../fields'
import { statesScale } from '../propose-checks'

/** What a run reads while one row is the newest. */
export interface Point {
  amount: string
  time: string
  timestamp: Timestamp
}

/** The readings of a series, the oldest first, and the faults of the rows that a run would have refused, the newest first. */
export interface History {
  points: Point[]
  refusals: string[]
}

/** A little over a year shows every season and holiday. Older rows say little about tomorrow. */
const MAX_SPAN_MS = 400 * 86_400_000
const ROWS = { min: 8, max: 1000 }
const MAX_MARKS = 20

/** Parses the time of a reading as the age guard does. */
export const timestampOf = (time: string | null, confirmed: Confirmed): Timestamp | undefined =>
  readTimestamp(time, confirmed.time?.format === 'period' ? 'period' : 'auto')

/** Whether a run picks its row by time, so that the other rows show what earlier or later runs read. */
export const picksByTime = (take: string | undefined): boolean => take === 'newest' || take === 'oldest' || take === 'current'

/**
 * Reads each recent row of a series with the code that runs use, as if it were the newest. A proposed setting that fails on a row is
 * corrected, so the returned settings may have fewer checks and more marks for missing values.
 */
export function replayHistory(
  source: Source,
  proposed: Confirmed,
  { choices, nowMs }: { choices: SourceChoices; nowMs: number },
  { doubts }: Findings,
): History & { confirmed: Confirmed } {
  const history: History = { points: [], refusals: [] }
  const groups = attempt(() => groupByTime(source, proposed)) ?? []
  let confirmed = proposed
  function read(rows: readonly Row[], { when: _, ...settings }: Confirmed) {
    try {
      return readConfirmed({ ...source, rows }, { ...settings, rows: { ...settings.rows, take: 'newest' } }, nowMs)
    } catch (error) {
      if (error instanceof Fault) return error
      throw error
    }
  }
  for (const rows of groups) {
    let reading = read(rows, confirmed)
    if (reading instanceof Fault) {
      const textIn = (path: string) => attempt(() => textAt(source, stepsOf(path), rows[0]))
      const mark = textIn(confirmed.value.path)?.trim() ?? ''
      const isGap = reading.code === 'value_empty' || (confirmed.value.as === 'decimal' && !/\d/.test(mark))
      if (isGap) confirmed = withMark(confirmed, mark, choices)
      if (isGap && confirmed.value.skipMissing) continue
      const { checks = {}, ...unchecked } = confirmed
      const changed = Object.keys(checks).filter((path) => textIn(path) !== checks[path])
      const scale = changed.find((path) => statesScale(stepsOf(path), [checks[path], textIn(path)]))
      if (scale) {
        // Rows in another unit say nothing about the range.
        doubts.push(`The rows differ in ${fieldName(scale)}: “${checks[scale]}”, “${textIn(scale) ?? ''}”. A run accepts only the first.`)
        break
      }
      const kept = Object.entries(checks).filter(([path]) => choices.checks || !changed.includes(path))
      confirmed = { ...unchecked, ...(kept.length > 0 && { checks: Object.fromEntries(kept) }) }
      reading = read(rows, confirmed)
    }
    if (reading instanceof Fault) history.refusals.push(reading.message)
    else {
      const timestamp = timestampOf(reading.time, confirmed)
      if (!timestamp || reading.time === null) continue
      if (history.points.length >= ROWS.min && (history.points[0]?.timestamp.timeMs ?? 0) - timestamp.timeMs > MAX_SPAN_MS) break
      history.points.push({ amount: String(reading.value), time: reading.time, timestamp })
    }
  }
  return { ...history, points: history.points.toReversed(), confirmed }
}

/** Whether rows cover at least a day. In less, a state such as “estimated” or a wind direction may not have changed yet. */
export function spansDay(source: Source, time: ConfirmedTime, rows: readonly Row[]): boolean {
  const { textOf } = timeReader(source, time)
  const [firstMs = 0, lastMs = 0] = attempt(() => [rows[0], rows.at(-1)].map((row) => Date.parse(textOf(row)))) ?? []
  return time.format === 'period' || Math.abs(lastMs - firstMs) >= 86_400_000
}

/** Returns the rows of each time, the newest first. */
function groupByTime(source: Source, { rows, time, value }: Confirmed): Row[][] {
  if (!rows || !time || !picksByTime(rows.take)) return []
  const series = selectRows(source, value.path, rows).rows
  const { orderOf } = timeReader(source, time, { rows: series })
  const groups = new Map<number, Row[]>()
  for (const row of series) {
    const order = attempt(() => orderOf(row))
    if (order !== undefined && !groups.get(order)?.push(row)) groups.set(order, [row])
  }
  return [...groups]
    .sort(([a], [b]) => b - a)
    .slice(0, ROWS.max)
    .map(([, group]) => group)
}

/** A text such as “Bank holiday” in place of a number will come again. */
function withMark(confirmed: Confirmed, mark: string, choices: SourceChoices): Confirmed {
  const { missing = [] } = confirmed.value
  if (choices.missing || !/^\D{1,100}$/.test(mark) || missing.includes(mark) || missing.length >= MAX_MARKS) return confirmed
  return {
    ...confirmed,
    value: { ...confirmed.value, missing: [...missing, mark], ...(choices.skipMissing !== false && { skipMissing: true }) },
  }
}
