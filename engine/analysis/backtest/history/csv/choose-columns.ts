import {
  isAdjustedCloseName,
  isClockName,
  isCloseName,
  isEndTimeName,
  isOpenName,
  isStartTimeName,
  isTimeName,
  isValueName,
} from '../../../../workflow/source/table/column-names'
import { readNumberCell } from '../../../../workflow/source/table/number-cell'
import { type CsvAnswers, invalidCsv, nameColumn, OpenQuestion, quoteCell } from './answers'
import type { CsvColumn } from './columns'

type Columns = readonly CsvColumn[]

/** Whether a column has numbers that may be times: Unix times, serial dates, or dates such as 20261122. */
const isNumericTime = ({ kind, example }: CsvColumn): boolean =>
  kind === 'unix' || kind === 'serial' || (kind === 'calendar' && /^\d+$/.test(example))

const isNumeric = (column: CsvColumn): boolean => column.kind === 'number' || isNumericTime(column)

/** @throws {OpenQuestion | Fault} */
export function chooseTimeColumn(columns: Columns, { timeColumn }: CsvAnswers): CsvColumn {
  if (timeColumn !== undefined) return findColumn(columns, timeColumn)
  const numeric = columns.filter(isNumericTime)
  const named = numeric.filter(({ name }) => isTimeName(name))
  const found =
    // A Unix time needs neither a date order nor a time zone, unless a spreadsheet has rounded it.
    named.find(({ kind, cells }) => kind === 'unix' && !cells.some((cell) => /e/i.test(cell))) ??
    chooseCalendarColumn(columns) ??
    named[0] ??
    numeric.find((column) => unnamedCloseAfter(columns, column))
  return found ?? singleColumnOrAsk(numeric, 'timeColumn', 'time')
}

/** A candle’s first time is its start. In any other file, different times may belong to series that are side by side. @throws {OpenQuestion} */
function chooseCalendarColumn(columns: Columns): CsvColumn | undefined {
  const calendars = columns.filter((column) => column.kind === 'calendar' && !isNumericTime(column))
  const [first] = calendars
  const isSame = calendars.every(({ cells }) => cells.every((cell, row) => cell === first?.cells[row]))
  return isSame || columns.filter(({ name }) => isOpenName(name)).length === 1 ? first : singleColumnOrAsk(calendars, 'timeColumn', 'time')
}

/** Returns the column with the time of day, if the time column has only dates. @throws {OpenQuestion | Fault} */
export function chooseClockColumn(columns: Columns, time: CsvColumn, { clockColumn }: CsvAnswers): CsvColumn | undefined {
  if (clockColumn !== undefined) return clockColumn === 'none' ? undefined : findColumn(columns, clockColumn)
  const clocks = columns.filter((column) => column !== time && (column.kind === 'clock' || (isNumeric(column) && isClockName(column.name))))
  const hasClock = time.kind === 'serial' ? /[.,]\d/ : /:/
  if (clocks.length === 0 || time.kind === 'unix' || time.cells.some((cell) => hasClock.test(withoutMidnight(cell)))) return undefined
  return singleColumnOrAsk(clocks, 'clockColumn', 'time of day')
}

/** Removes the midnight that a spreadsheet adds to a plain date. */
export const withoutMidnight = (date: string): string => date.replace(/[ T](?:0?0:00(?::00)?|12:00(?::00)?\sAM)$/i, '')

/** @throws {OpenQuestion | Fault} */
export function chooseValueColumn(columns: Columns, time: CsvColumn, { valueColumn }: CsvAnswers): CsvColumn {
  if (valueColumn !== undefined) {
    const chosen = findColumn(columns, valueColumn)
    if (chosen === time) throw invalidCsv(`Both the time and the value are set to ${nameColumn(time)}.`, 'Choose two different columns.')
    return chosen
  }
  const others = columns.filter((column) => column !== time && (column.kind !== 'calendar' || isNumeric(column)) && column.kind !== 'clock')
  for (const isKnown of [isCloseName, isValueName]) {
    const known = others.filter(({ name }) => isKnown(name))
    if (known.length > 0) return singleColumnOrAsk(known, 'valueColumn', 'value')
  }
  // A column that is empty in the first rows may have values further down.
  const candidates = others.filter((column) => (isNumeric(column) || (column.kind === 'empty' && column.name)) && !isTimeName(column.name))
  const fallback = others.filter(({ cells }) => cells.some((cell) => cell !== ''))
  return unnamedCloseAfter(columns, time) ?? singleColumnOrAsk(candidates.length > 0 ? candidates : fallback, 'valueColumn', 'value')
}

/** Whether the values are the closes of candles, and the times may be those at which the candles open. */
export function isCandleClose(columns: Columns, time: CsvColumn, value: CsvColumn): boolean {
  if (isEndTimeName(time.name)) return false
  const isClose = isCloseName(value.name) || isAdjustedCloseName(value.name)
  const isNamed = (isClose || isValueName(value.name)) && columns.some(({ name }) => isOpenName(name))
  return isNamed || (isClose && isStartTimeName(time.name)) || closeAfter(columns, time) === value
}

/** Finds the close in a file without a header, such as Binance’s or Kraken’s. */
const unnamedCloseAfter = (columns: Columns, time: CsvColumn): CsvColumn | undefined => closeAfter(columns, time, ({ name }) => name === '')

/** Finds the close by its values, where open, high, low and close follow the time. */
function closeAfter(columns: Columns, time: CsvColumn, accepts: (column: CsvColumn) => boolean = () => true): CsvColumn | undefined {
  const ohlcColumns = columns.filter(({ number, kind }) => number > time.number && kind !== 'clock').slice(0, 4)
  if (ohlcColumns.length < 4 || !ohlcColumns.every((column) => isNumeric(column) && accepts(column))) return undefined
  const fits = (['point', 'comma'] as const).some((mark) =>
    time.cells.every((_, row) => {
      // Doubles suffice, because these numbers never reach a result.
      const [open = 0, high = 0, low = 0, close = 0] = ohlcColumns.map(({ cells }) => Number(readNumberCell(cells[row] ?? '')?.[mark]))
      return high >= Math.max(open, close) && low <= Math.min(open, close)
    }),
  )
  return fits ? ohlcColumns[3] : undefined
}

function singleColumnOrAsk(candidates: Columns, setting: 'timeColumn' | 'clockColumn' | 'valueColumn', what: string): CsvColumn {
  const [only, other] = candidates
  if (!only) throw invalidCsv(`No column of the file has a ${what}.`, 'Use one column for times and one for values, or choose the columns.')
  if (!other) return only
  const choices = candidates.map((column) => ({
    answer: String(column.number),
    meaning: `${nameColumn(column)}, ${column.example ? `such as ${quoteCell(column.example)}` : 'which starts empty'}`,
  }))
  throw new OpenQuestion({ setting, text: `Which column has the ${what}?`, choices })
}

function findColumn(columns: Columns, given: string): CsvColumn {
  const [found, other] = /^\d+$/.test(given)
    ? columns.filter(({ number }) => number === Number(given))
    : columns.filter(({ name }) => name !== '' && name.toLowerCase() === given.toLowerCase())
  if (found && !other) return found
  throw invalidCsv(
    `The file has ${found ? 'more than one' : 'no'} column ${quoteCell(given)}.`,
    `Choose one by its number: ${columns.slice(0, 20).map(nameColumn).join(', ')}.`,
  )
}
