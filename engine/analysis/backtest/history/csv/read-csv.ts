import { Fault, type FaultData } from '../../../../../bricks/kit/fault'
import { formatAge } from '../../../../../bricks/kit/time/timestamp'
import type { LoadedHistory } from '../history'
import { countOf, lastDays } from '../period'
import { type CsvAnswers, type CsvQuestion, invalidCsv, nameColumn, OpenQuestion } from './answers'
import { chooseClockColumn, chooseTimeColumn, chooseValueColumn, isCandleClose } from './choose-columns'
import { describeTable } from './columns'
import { decodeCsv } from './decode'
import { checkRowCount, readRows } from './rows'
import { candleDelayMs, describeJumps, toSeries } from './series'
import { readTimes } from './times'
import { readValues } from './values'

export interface CsvOptions {
  /** The file’s name, for the label. */
  name: string
  answers?: CsvAnswers
  /** Limits the history to the file’s last days. */
  days?: number | undefined
  /** Called with a share from 0 to 1. */
  onProgress?: (share: number) => void
}

/** The file’s columns, and the numbers of those in use, as far as they were found. */
export interface CsvLayout {
  columns: { number: number; name: string; example: string }[]
  timeColumn?: number
  clockColumn?: number
  valueColumn?: number
  /** Whether the values are the closes of candles. */
  hasCandles?: boolean
}

/** The layout comes with every outcome, so that a user can correct the columns after an error too. */
export type CsvOutcome = { layout: CsvLayout } & (
  | { kind: 'history'; history: LoadedHistory }
  | { kind: 'question'; question: CsvQuestion }
  | { kind: 'fault'; fault: FaultData }
)

/** Reads a CSV file as spreadsheets and exchanges save it. If the file is ambiguous, the result is a question for the user. */
export function readCsvHistory(bytes: Uint8Array, options: CsvOptions): CsvOutcome {
  const layout: CsvLayout = { columns: [] }
  try {
    return { kind: 'history', history: read(bytes, options, layout), layout }
  } catch (error) {
    if (error instanceof OpenQuestion) return { kind: 'question', question: error.question, layout }
    if (error instanceof Fault) return { kind: 'fault', fault: error.toJSON(), layout }
    throw error
  }
}

function read(bytes: Uint8Array, { name, answers = {}, days, onProgress }: CsvOptions, layout: CsvLayout): LoadedHistory {
  const text = decodeCsv(bytes)
  checkRowCount(text)
  const table = describeTable(text)
  const { columns } = table
  layout.columns = columns.filter(({ name, example }) => name || example).map(({ number, name, example }) => ({ number, name, example }))
  const time = chooseTimeColumn(columns, answers)
  layout.timeColumn = time.number
  const clock = chooseClockColumn(columns, time, answers)
  if (clock) layout.clockColumn = clock.number
  const value = chooseValueColumn(columns, time, answers)
  layout.valueColumn = value.number
  layout.hasCandles = isCandleClose(columns, time, value)

  const notes: string[] = []
  if (layout.columns.length > 2)
    notes.push(`The times are in ${nameColumn(time)}${clock ? ` and ${nameColumn(clock)}` : ''}, and the values in ${nameColumn(value)}.`)
  const rows = readRows(text, table, { time, clock, value }, notes, onProgress)
  const series = toSeries(readValues(readTimes(rows, time, answers, notes), value, answers, notes), answers, notes)
  const [first, last] = [series[0], series.at(-1)]
  if (!first || !last || first === last)
    throw invalidCsv(
      `The file has ${countOf(series.length, 'time')} in ${nameColumn(time)} with a value in ${nameColumn(value)}.`,
      'A history needs at least two. Check the file, or choose other columns.',
    )
  const delayMs = layout.hasCandles || answers.candleTime === 'start' ? candleDelayMs(series, answers, notes) : 0
  const period = days === undefined ? undefined : lastDays(days, last.timeMs + delayMs)
  const points = period ? series.filter(({ timeMs }) => timeMs + delayMs > period.fromMs) : series
  const isCut = points.length < series.length
  notes.push(...describeJumps(points))
  if (days !== undefined)
    notes.push(
      isCut
        ? `The history is the file’s last ${countOf(days, 'day')}, which leaves out ${countOf(series.length - points.length, 'earlier row')}.`
        : `The history is the whole file, which covers ${formatAge(last.timeMs - first.timeMs)}.`,
    )
  return {
    timesMs: points.map(({ timeMs }) => timeMs + delayMs),
    values: points.map((point) => point.value),
    label: `${name}, ${nameColumn(value)}`,
    notes,
    ...(period && isCut && { period }),
  }
}
