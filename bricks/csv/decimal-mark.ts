import { isDottedDate } from '../kit/numbers/written-number'
import { unicodePattern } from '../kit/standards/unicode/pattern'
import type { MarkContext } from '../kit/text-fields'
import type { Table } from './table'

/** Columns that identify or locate a row. Their points and commas do not follow the file’s way of writing amounts. */
const LABEL_NAME = unicodePattern(
  /(?<!\p{L})(?:dat[eau]m?|fecha|day|tag|month|monat|mois|mese?|maand|period[eo]?|quarter|quartal|week|woche|kw|time|zeit|uhrzeit|heure|hora|version|release|id|code|no|nr|pos|position|item|section|chapter|abschnitt|kapitel|ziffer|rev|stand|konto|lat|latitude|lon|lng|longitude)(?!\p{L})/iu,
)
/** A month such as 10.2026 or 2026.10, or a quarter. */
const PERIOD = /^(?:\d\d?[.,](?:19|20)\d\d|(?:19|20)\d\d[.,](?:0\d|1[0-2]|[1-4]))$/
/** What may be a day and month, or a time of day. */
const DAY_OR_TIME = /^(?:[0-2]\d|3[01])[.,][0-5]\d$/
/** What may be a version or a section number, if it is in the first column. */
const SHORT_CODE = /^\d\d?[.,]\d\d?$/

/**
 * Returns what a table shows about the decimal mark of a column. Files with semicolons often come from locales in which 1.234 is a whole
 * number, as do files with dotted dates, so their mark is inferred from the data and never assumed.
 */
export function marksOf({ rows, columns, delimiter }: Table, column: number): MarkContext {
  const sample = rows.slice(0, 20)
  const pointIsUsual = delimiter === ',' || (delimiter !== ';' && !sample[0]?.cells.some((text, at) => at !== column && isDottedDate(text)))
  const unusualMark = pointIsUsual ? ',' : '.'
  /** Another column counts only if it holds amounts. To prove the unusual mark, it must be beyond doubt. */
  const amountsIn = (name: string, at: number): string[] => {
    const marked = sample.map(({ cells }) => cells[at] ?? '').filter((text) => /[.,]/.test(text))
    if (marked.every((text) => PERIOD.test(text))) return []
    const isDoubtful = LABEL_NAME.test(name.replace(/_/g, ' ')) || marked.every((text) => (at === 0 ? SHORT_CODE : DAY_OR_TIME).test(text))
    return isDoubtful ? marked.filter((text) => !text.includes(unusualMark)) : marked
  }
  const ownColumn = () => rows.map(({ cells }) => cells[column] ?? '')
  return { related: [ownColumn, () => columns.slice(0, 50).flatMap(amountsIn)], pointIsUsual }
}
