import { splitCsv } from '../../../../bricks/kit/confirmed/open-csv'
import { type ConfirmedCsv, DELIMITERS } from '../../../../bricks/kit/confirmed/schema'
import { type CsvRecord, countFilled, scanRecords, unwrapCell } from '../../../../bricks/kit/documents/csv-records'
import { findSeriesHeader, findTableHeader, isData } from './header'
import { readNumberCell } from './number-cell'
import { createTimeReader, type TimeCell } from './time-cell'

type Layout = Pick<ConfirmedCsv, 'delimiter' | 'headerRow'>
type TimeWeights = Partial<Record<TimeCell['kind'], number>>

/** In order of preference. Commas and spaces come last, because they also occur inside the cells of other files. */
const NAMES = ['tab', 'semicolon', 'pipe', 'comma', 'spaces'] as const
export const SAMPLE = { rows: 200, characters: 262_144, columns: 1000 }

/** Removes padding, and the `="…"` or apostrophe with which exports stop a spreadsheet from converting a cell. */
export function cleanCell(cell = ''): string {
  const text = unwrapCell(cell.trim())
  return text[0] === "'" ? text.slice(1) : text
}

/** Returns the first rows of a text with `\n` line breaks. */
function sampleRecords(text: string, delimiter: string): CsvRecord[] {
  const records: CsvRecord[] = []
  scanRecords(text.slice(0, SAMPLE.characters), delimiter, ({ number, cells }) => {
    // Spreadsheets pad rows with empty cells, up to their last column.
    return records.push({ number, cells: cells.slice(0, SAMPLE.columns).map((cell) => cleanCell(cell)) }) >= SAMPLE.rows
      ? 'stop'
      : undefined
  })
  return text.length > SAMPLE.characters && records.length < SAMPLE.rows ? records.slice(0, -1) : records
}

/** Returns the delimiter that Excel’s first line `sep=;` states. */
const declaredDelimiter = (text: string): string | undefined => /^"?sep=(.)"?[,;\t]*\n/i.exec(text)?.[1]

/** The first rows of a file whose rows have a time. */
export interface Series {
  delimiter: string
  records: CsvRecord[]
  header: CsvRecord | undefined
  /** The rows below the header that have a time. */
  dated: CsvRecord[]
  /** The number of the first row of data, which may lack its time. */
  firstRow: number
}

/**
 * Finds a table by its column of times, which titles and notes cannot imitate. `weights` says how much each kind of cell counts as a time.
 * The text has `\n` line breaks. Returns undefined if no row has a time beside another cell.
 */
export function findSeries(text: string, weights: TimeWeights, chosen = declaredDelimiter(text)): Series | undefined {
  const readTime = createTimeReader()
  const weightOf = (cell = '') => {
    const kind = readTime(cell)?.kind
    return (kind && weights[kind]) ?? 0
  }
  const trials = (chosen ? [chosen] : NAMES.slice(0, -1).map((name) => DELIMITERS[name])).map((delimiter) => {
    const records = sampleRecords(text, delimiter)
    return { delimiter, records, score: records.filter(({ cells }) => cells.length > 1 && cells.some((cell) => weightOf(cell))).length }
  })
  const best = Math.max(...trials.map(({ score }) => score))
  const trial = trials.find(({ score }) => score > best / 2)
  if (!trial) return undefined
  const { delimiter, records } = trial
  const sums: number[] = []
  for (const { cells } of records) for (const [at, cell] of cells.entries()) sums[at] = (sums[at] ?? 0) + weightOf(cell)
  const timeIndex = sums.indexOf(Math.max(...sums))
  const hasTime = ({ cells }: CsvRecord) => weightOf(cells[timeIndex]) > 0
  const hasNumber = ({ cells }: CsvRecord) => cells.some((cell, at) => at !== timeIndex && readNumberCell(cell))
  const first = records.find((record) => hasTime(record) && hasNumber(record)) ?? records.find(hasTime)
  const above = records.slice(0, (first?.number ?? 1) - 1).filter((record) => !hasTime(record))
  const header = findSeriesHeader(above, first?.cells ?? [], timeIndex)
  const below = records.slice(header?.number ?? 0)
  const firstRow = below.find((record) => hasTime(record) || (header && hasNumber(record)))?.number ?? 1
  return { delimiter, records, header, dated: below.filter(hasTime), firstRow }
}

/** Returns the most frequent number of cells above `floor`. */
export function commonWidth(records: readonly CsvRecord[], floor = 1): number {
  const counts = new Map<number, number>()
  for (const { cells } of records) if (cells.length > floor) counts.set(cells.length, (counts.get(cells.length) ?? 0) + 1)
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0] ?? 1
}

/** Proposes the delimiter and the header row of any CSV file from its first rows. `width` is the usual number of cells. */
export function proposeLayout(
  file: string,
  choices: { [Choice in keyof Layout]?: Layout[Choice] | undefined },
): Layout & { width: number } {
  const text = file.slice(0, 2 * SAMPLE.characters).replace(/\r\n?/g, '\n')
  const nameOf = (delimiter: string | undefined) => NAMES.find((name) => DELIMITERS[name] === delimiter)
  const chosen = choices.delimiter ?? nameOf(declaredDelimiter(text))
  // Unless a file is known to be a history, numbers that could be times are just numbers.
  const series = chosen === 'spaces' ? undefined : findSeries(text, { calendar: 1 }, chosen && DELIMITERS[chosen])
  const rest = series?.records.slice(series.firstRow - 1).filter((record) => countFilled(record) > 0) ?? []
  const isSeries = series && series.dated.length > 1 && series.dated.length * 2 > rest.length
  const delimiter = isSeries ? nameOf(series.delimiter) : undefined
  if (series && delimiter && (series.header || series.firstRow === 1))
    return { delimiter, headerRow: choices.headerRow ?? series.header?.number ?? 0, width: commonWidth(series.dated) }
  const table = findTable(text, chosen ?? delimiter)
  return { delimiter: table.delimiter, headerRow: choices.headerRow ?? findTableHeader(table.records, table.width), width: table.width }
}

/** Finds a table without times by the delimiter that gives the most rows of one width with data. */
function findTable(text: string, chosen: Layout['delimiter'] | undefined) {
  const trials = (chosen ? [chosen] : NAMES).map((delimiter) => {
    const lines = () => text.split('\n', SAMPLE.rows).join('\n')
    const all = delimiter === 'spaces' ? splitCsv(lines(), delimiter) : sampleRecords(text, DELIMITERS[delimiter])
    const records = all.filter((record) => countFilled(record) > 0)
    const width = commonWidth(records)
    const full = records.filter(({ cells }) => width > 1 && cells.length === width)
    // In a file with one column, the commas of the numbers would split all rows but the header.
    const splitsNumbers =
      records[0]?.cells.length === 1 && full.every(({ cells }) => readNumberCell(cells.join(delimiter === 'comma' ? ',' : ' ')))
    const score = splitsNumbers ? 0 : full.filter(({ cells }) => cells.some(isData)).length + Math.min(full.length, 2)
    return { delimiter, records, width: score > 0 ? width : 1, score: delimiter === 'spaces' ? score / 2 : score }
  })
  const best = Math.max(...trials.map(({ score }) => score))
  return trials.find(({ score }) => score >= best * 0.6) ?? { delimiter: 'tab' as const, records: [], width: 1 }
}
