import { splitNumber } from '../confirmed/read-value'
import { Fault } from '../fault'
import { decimalLiteral, type Json } from '../json/json'
import { type DecimalMark, detectDecimalMarks, readWithMark } from '../numbers/written-number'
import { truncate } from '../truncate'
import { cellOf, countTexts, originalOf, writtenCell } from './cells'
import type { ConfirmedList } from './schema'

type Format = Pick<ConfirmedList, 'decimalMark' | 'thousandsSeparator' | 'twoDecimals'>

/** Returns an amount that was written as text. A JSON number has no format. */
const textAt = (row: Json, field: string): string | undefined =>
  typeof cellOf(row, field) === 'string' ? writtenCell(row, field) : originalOf(row, field)

/** Returns the digits of the amounts that are written as text. */
export const digitsIn = (rows: readonly Json[], field: string): string[] =>
  rows.flatMap((row) => splitNumber(textAt(row, field) ?? '')?.digits ?? [])

/** Returns the decimal marks that amounts show beyond doubt, the most frequent first. */
export const marksIn = (digits: readonly string[]): DecimalMark[] =>
  countTexts(digits.flatMap((text) => detectDecimalMarks([text]))).map(([mark]) => mark)

/** Whether digits are one number with a decimal point, and another with a decimal comma. */
export const isAmbiguous = (digits: string): boolean => /^-?[1-9]\d{0,2}[.,]\d{3}$/.test(digits)

/** Whether digits are a number in which the other mark separates thousands. */
export const hasSeparator = (digits: string, mark: DecimalMark): boolean =>
  digits.includes(mark === 'point' ? ',' : '.') && readWithMark(digits, mark) !== undefined

/**
 * Returns the reader of one column of amounts. It gives a canonical decimal, or undefined for a value that is not text, and throws
 * `amount_format` for a number in another format than the confirmed one, or else than most of the column.
 */
export function amountReader(rows: readonly Json[], field: string, format: Format): (row: Json) => string | undefined {
  const column = digitsIn(rows, field)
  const shown = marksIn(column)
  const known = format.decimalMark ?? shown[0]
  const mark = known ?? 'point'
  const separatesThousands = format.thousandsSeparator ?? column.some((digits) => !isAmbiguous(digits) && hasSeparator(digits, mark))
  return (row) => {
    const text = textAt(row, field)
    if (text === undefined) return undefined
    const refuse = (problem: string) =>
      new Fault('amount_format', `Its amount “${truncate(text, 60)}” ${problem}.`, {
        remedy: 'Write the amount as the other rows do. If the list has this format, confirm it in Safe calls.',
      })
    const { digits = '', symbol } = splitNumber(text) ?? {}
    const amount = readWithMark(digits, mark)
    if (amount === undefined) throw refuse(`is not a number with a decimal ${mark}`)
    if (digits.includes('E+')) throw refuse('is in scientific notation, in which a spreadsheet drops digits')
    if (!isAmbiguous(digits)) return amount
    const [original, cell = null] = [originalOf(row, field), cellOf(row, field)]
    // A file’s reader may have been set to the other decimal mark.
    const isReadAlike = original === undefined || (original !== cell && Number(decimalLiteral(cell)) === Number(amount))
    const isUsualFraction = !symbol && isReadAlike
    const isClear = hasSeparator(digits, mark) ? separatesThousands : !format.twoDecimals && (known !== undefined || isUsualFraction)
    if (isClear && shown.every((each) => each === mark)) return amount
    throw refuse(`can be ${readWithMark(digits, 'point')} or ${readWithMark(digits, 'comma')}`)
  }
}
