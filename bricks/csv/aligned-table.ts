import { type CsvRecord, checkSize, nameColumns } from '../kit/documents/csv-records'
import { hasLetter, unicodePattern } from '../kit/standards/unicode/pattern'
import { bothEnds } from '../kit/tables/row-times'
import { cellSplitter, groupNames, isValue, MISSING_MARK, type Word, wordsOf } from './aligned-cells'
import type { CsvConfig } from './config'
import { foldText, hasColumn, SEARCHED_ROWS, wantedColumns } from './header'

/** A table that was split at spaces. `skipped` are the rows of units below the header. */
export interface AlignedTable {
  header: string[]
  headerRow: number
  body: CsvRecord[]
  skipped: CsvRecord[]
}

const MAX_LINE_LENGTH = 4000
const MAX_UNIT_ROWS = 2
const UNIT = /^(?:[([].*[)\]]|.*[/%°].*|deg\w*|mm|cm|k?m|hPa|hours?|days?|sec|[CFK]|kts?|mph|ft|in|ppm|percent|USD|EUR)$/
const COMMENT_OR_RULE = /^\s*(?:#(?!\d)|[-=_+ ]{3,}$|$)/

/** Reads a table whose columns are aligned or separated by spaces. Returns undefined if no line is a header with the wanted names. */
export function readAlignedTable(text: string, config: CsvConfig): AlignedTable | undefined {
  const lines = text.split('\n')
  if (lines.some(({ length }) => length > MAX_LINE_LENGTH)) return undefined
  const wanted = wantedColumns(config)
  const mentionsAll = (line: string) => wanted.every((name) => foldText(line).includes(name.replace(/ \(\d+\)$/, '')))
  const searched = [...lines.slice(0, SEARCHED_ROWS).entries()].flatMap(([at, line]) => (mentionsAll(line) ? [at + 1] : []))
  const layouts = (config.headerRow === undefined ? searched : [config.headerRow]).flatMap((row) => layoutAt(lines, row, config) ?? [])
  // A title may mention a column too, but fewer rows fit it.
  const [layout] = layouts.sort((a, b) => b.score - a.score)
  if (!layout) return undefined
  const { header, headerRow, firstRow, split } = layout
  checkSize(lines.length, header.length)
  const body = lines.slice(firstRow).map((line, at): CsvRecord => {
    const number = firstRow + at + 1
    if (COMMENT_OR_RULE.test(line) || line === lines[headerRow - 1]) return { number, cells: [''] }
    const words = wordsOf(line)
    const cells = split(words)
    // Without a line break, blank cells at the end of the text may have been cut off.
    if (cells) return { number, cells: number === lines.length ? cells.slice(0, cells.findLastIndex(Boolean) + 1) : cells }
    return {
      number,
      cells: words.filter(isValue).length * 2 < words.length ? [line.trim()] : words.map((word) => word.text),
      isUnaligned: true,
    }
  })
  // In a column of words, MM or NA may be a code.
  for (const at of header.keys())
    if (
      body.every(
        ({ cells, isUnaligned }) => isUnaligned || !unicodePattern(/^\p{L}/u).test(cells[at] ?? '') || MISSING_MARK.test(cells[at] ?? ''),
      )
    )
      for (const { cells, isUnaligned } of body) if (!isUnaligned && MISSING_MARK.test(cells[at] ?? '')) cells[at] = ''
  const units = lines
    .slice(headerRow, firstRow)
    .map((line, at) => ({ number: headerRow + at + 1, cells: [line.trim().replace(/\s+/g, ' ')] }))
  return { header, headerRow, body, skipped: units.filter(({ cells }) => hasLetter(cells.join())) }
}

/** Tries a line as the header. With `headerRow` 0, the first row gives the positions of the columns. */
function layoutAt(lines: readonly string[], headerRow: number, config: CsvConfig) {
  const wanted = wantedColumns(config)
  const firstRow = findFirstRow(lines, headerRow)
  const dataLines = bothEnds(lines.slice(firstRow).filter((line) => !COMMENT_OR_RULE.test(line)))
  const sample = dataLines.map(wordsOf).filter((words) => words.some(isValue))
  const [first] = sample
  const words = headerRow === 0 ? first : wordsOf((lines[headerRow - 1] ?? '').replace(/^\s*#+/, (sign) => ' '.repeat(sign.length)))
  if (!first || !words || words.length > 200) return undefined
  const isDetected = config.headerRow === undefined
  if (isDetected && words.filter(({ text }) => hasLetter(text)).length * 2 < (wanted.length > 0 ? 1 : words.length + 1)) return undefined
  const names: Word[] = headerRow === 0 ? words : groupNames(words, sample.slice(0, 30), (name) => wanted.includes(foldText(name)))
  const header = names.map(({ text }, at) => (headerRow === 0 ? String(at + 1) : text))
  const isChosen = config.delimiter === 'spaces'
  if (header.length < 2 || (!(isChosen && !isDetected) && !wanted.every((name) => hasColumn(nameColumns(header), name)))) return undefined
  const split = cellSplitter(names, sample)
  const fitting = sample.flatMap((row) => [split(row) ?? []].filter((cells) => cells.length > 0))
  if (fitting.length * 2 < sample.length && !isChosen) return undefined
  // Without names to look for, two words that one space separates are a phrase in one column.
  if (wanted.length === 0 && !isChosen && (!split(first) || (header.length < 3 && !/\S {2}/.test(lines[headerRow - 1] ?? ''))))
    return undefined
  const filledShare = fitting.reduce((sum, cells) => sum + cells.filter(Boolean).length, 0) / (header.length * sample.length)
  // Of lines that fit equally well, the header is the nearest to the data that has the wanted names, or else the first.
  const textRows = lines.slice(headerRow, firstRow).filter((line) => hasLetter(line)).length
  const distance = wanted.length > 0 ? textRows / 100 : headerRow / 1000
  const penalty = Number(!split(first)) + Number(words.every(({ text }) => UNIT.test(text)))
  return { header, headerRow, firstRow, split, score: filledShare - penalty - distance }
}

/** Returns the index of the first line with data. Rules, comments and lines of units may come between it and the header. */
function findFirstRow(lines: readonly string[], headerRow: number): number {
  let unitRows = headerRow === 0 ? MAX_UNIT_ROWS : 0
  const firstNameEnd = wordsOf(lines[headerRow - 1] ?? '')[0]?.end ?? 0
  const isUnits = (line: string) => {
    const words = wordsOf(line)
    const isUnit = (word: Word) =>
      !isValue(word) || /^[([]/.test(word.text) || (word.text === '-' && words.some(({ text }) => UNIT.test(text)))
    return (
      words.every(isUnit) &&
      (words.some(({ text }) => UNIT.test(text)) || (words[0]?.start ?? 0) >= firstNameEnd) &&
      unitRows++ < MAX_UNIT_ROWS
    )
  }
  const first = lines.findIndex((line, at) => at >= headerRow && !COMMENT_OR_RULE.test(line) && !isUnits(line))
  return first < 0 ? lines.length : first
}
