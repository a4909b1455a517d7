import { inOneLine } from '../../../bricks/kit/in-one-line'

/** A cell: a text, a number, or an exact decimal or a time that a spreadsheet should read as a value. */
export type CsvCell = string | number | null | { value: string }

/** Excel reads a file as UTF-8 only if it starts with a byte order mark. */
export const UTF8_BOM = '\ufeff'

/** The characters that start a formula, with their full-width forms. */
const FORMULA_SIGNS = '=+\\-@\uff1d\uff0b\uff0d\uff20'
/** A spreadsheet may trim a cell first. A leading apostrophe is doubled, so that removing one always restores the text. */
const FORMULA_START = new RegExp(`^[\\s'${FORMULA_SIGNS}]`)
/** Where the list separator is a semicolon, Excel starts a new cell after one, even between quotes. */
const FORMULA_AFTER_SEMICOLON = new RegExp(`;(?=[\\s"]*[${FORMULA_SIGNS}])`, 'g')

/** A spreadsheet shows such a number as it is written. Longer ones get an exponent, and lose digits. */
const SHORT_INTEGER = /^(0|[1-9]\d{0,10})$/
const WORDS_IN_VALUES = /(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*|[ap]m?|e/gi
const DIGITS_AND_SIGNS = /^[\d\s.,:/%()$€£¥+-]+$/

/** Whether a spreadsheet may turn a text into a number, a date or a truth value that reads differently. */
function mayBeConverted(text: string): boolean {
  if (/^(true|false)$/i.test(text)) return true
  return /\d/.test(text) && !SHORT_INTEGER.test(text) && DIGITS_AND_SIGNS.test(text.replace(WORDS_IN_VALUES, ''))
}

function writeCell(cell: CsvCell): string {
  if (cell === null) return ''
  if (typeof cell === 'number') return String(cell)
  if (typeof cell === 'object') return cell.value
  const prefix = FORMULA_START.test(cell) || mayBeConverted(cell) ? "'" : ''
  const text = prefix + inOneLine(cell).replace(FORMULA_AFTER_SEMICOLON, ";'")
  return /[",;]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

/**
 * Writes rows as CSV, one line for each. A text that a spreadsheet would evaluate or convert gets a leading apostrophe, which keeps it text.
 *
 * @example
 * writeCsv([['=1+1', '007', 'a,b', 7]]) // => `'=1+1,'007,"a,b",7\r\n`
 */
export const writeCsv = (rows: readonly (readonly CsvCell[])[]): string => rows.map((row) => `${row.map(writeCell).join(',')}\r\n`).join('')
