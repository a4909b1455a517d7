import { columnsOf } from '../../../bricks/kit/confirmed/describe'
import { type CsvSource, lineOf, splitCsv } from '../../../bricks/kit/confirmed/open-csv'
import type { Confirmed, ConfirmedCsv } from '../../../bricks/kit/confirmed/schema'
import { readOffsets } from '../../../bricks/kit/confirmed/time/written-time'
import { TITLE_DATE } from '../../../bricks/kit/confirmed/titles'
import { documentText } from '../../../bricks/kit/text-fields'
import { monthOf } from '../../../bricks/kit/time/calendar-names'
import { holdsDate, isData } from './table/header'

export const STATES_UNIT =
  /\b(?:in|thousands?|millions?|billions?|tausend|mio|mrd|milliers|units?|einheit|dimension|currency|währung|USD|EUR|GBP|CHF|JPY)\b|[$€£(=%]|000/i
const ZONE_NAME = /\(?(?:(?:\p{Lu}\p{Ll}+ ){1,4}Time|(?:\p{L}+ )?(?:Sommer|Winter|Normal)zeit)\b\)?/gu
const MAX_LINES = 10

/** Completes a file’s layout with what only the confirmed rows and columns can tell: the widths of data rows, and the lines that must stay. */
export function proposeCsv(file: string, { csv, source }: { csv: ConfirmedCsv; source: CsvSource }, confirmed: Confirmed): ConfirmedCsv {
  const { extraCells = [0], dateLine, ...layout } = csv
  const { notesAbove = 0, notesBelow = 0 } = (confirmed.value.path.startsWith('$[*]') && confirmed.rows) || {}
  const end = source.records.length - notesBelow
  const seen = new Set(
    source.records.slice(notesAbove, end).flatMap(({ cells }) => (cells.length > 1 ? [cells.length - source.width] : [])),
  )
  const allowed = extraCells.filter((extra, at) => at === 0 || seen.has(extra))

  const top = csv.headerRow === 0 ? [] : splitCsv(documentText(file), csv.delimiter).slice(0, csv.headerRow)
  const header = top.at(-1)
  const isRuleOrHeading = (record: (typeof top)[number]) => record.cells.filter(Boolean).length === 1 && source.width > 1
  const [first] = source.records
  const unitRow =
    first && source.records.length > 1 && (notesAbove === 1 || (first.cells[0] === '' && !first.cells.some(isData))) ? first : undefined
  const notes = [
    ...(unitRow ? [unitRow] : []),
    ...top.slice(0, -1),
    ...source.records.filter((record, at) => at < notesAbove || at >= end || (at >= end - 5 && isRuleOrHeading(record))),
  ]
  const units = notes.map(lineOf).filter((line) => STATES_UNIT.test(line) || (unitRow && line === lineOf(unitRow)))
  // A column without a name of its own is found by its position, which only the whole header, with any groups above it, can confirm.
  const isPositional = header && columnsOf(confirmed).some((name) => name !== TITLE_DATE && !header.cells.includes(name))
  const headers = isPositional ? top.slice(-2).map(lineOf) : []
  const patterns = [...headers.slice(0, -1), ...units].map(withoutDate).filter((line) => /\p{L}/u.test(line))
  const lines = [...new Set([...headers.slice(-1).map((line) => (holdsDate(line) ? withoutDate(line) : line)), ...patterns])]
    .filter((line) => line.length <= 1000)
    .slice(0, MAX_LINES)
  return {
    ...layout,
    ...(dateLine !== undefined && columnsOf(confirmed).includes(TITLE_DATE) && { dateLine }),
    ...(allowed.join() !== '0' && { extraCells: allowed }),
    ...(lines.length > 0 && { lines }),
  }
}

/** Replaces the numbers, months, weekdays and time zones of a line, which may change. Scales such as 1000 and 2015=100 stay. */
export function withoutDate(line: string): string {
  const hasClock = /\d:\d\d/.test(line)
  const mayChange = (word: string) => {
    const name = word.replace(/\P{L}/gu, '').toLowerCase()
    // Units such as m3/s have a digit too, and so has a quarter.
    if (/^\D*\p{L}[234]\D*$/u.test(word) && !/^\W*[QHSW]\d\W*$/.test(word)) return false
    if (/\d/.test(word)) return !/^\D*1?[,.'’]?000\D*$|=100\D*$/.test(word)
    const followsClock = hasClock && (/^[ap]m$/.test(name) || readOffsets(name.toUpperCase()) !== undefined)
    return followsClock || (name.length > 2 && monthOf(name) !== undefined) || /day$|tag$|^(?:mon|tue|wed|thu|fri|sat|sun)$/.test(name)
  }
  return (hasClock ? line.replace(ZONE_NAME, '…') : line)
    .replace(/\S+/g, (word) => (mayChange(word) ? '…' : word))
    .replace(/…(?: …)+/g, '…')
}
