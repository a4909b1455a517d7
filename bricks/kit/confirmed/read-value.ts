import { Fault } from '../fault'
import { isLosslessNumber, type Json } from '../json/json'
import { canonicalDecimal } from '../numbers/decimal'
import { type DecimalMark, readWithMark } from '../numbers/written-number'
import { unicodePattern } from '../standards/unicode/pattern'
import type { ConfirmedValue } from './schema'
import { describeValue, sourceChanged, textOf } from './source'

const SIGN = '([-+−(]?)'
const PREFIX = String.raw`((?:\p{L}{1,5}\.?)?(?:\p{Sc}(?:US|CA)?|%)?)`
const DIGITS = String.raw`([\d.,](?:[\d.,'’ \u00a0\u2009\u202f]*\d)?(?:[eE][+-]?\d+)?)`
const WRITTEN_NUMBER = unicodePattern(
  new RegExp(String.raw`^${SIGN}\s?${PREFIX}\s?${SIGN}${DIGITS}\s?([\p{L}\p{Sc}%‰°][^()]{0,15})?(\)?)$`, 'u'),
)
const HEX = /^0x[\da-f]{1,64}$/i

/** Splits a text such as `-$1,234.50` or `(4,5 %)` into its signed digits and the symbol beside them. */
export function splitNumber(text: string): { digits: string; symbol: string; inParentheses: boolean } | undefined {
  // Accounting software writes the minus sign last.
  const signed = text.length <= 400 ? text.trim().replace(/^(\d[\d.,'’ ]*)-$/, '-$1') : ''
  const [, outer = '', prefix = '', inner = '', digits, suffix = '', close] = WRITTEN_NUMBER.exec(signed) ?? []
  const sign = outer + inner
  if (digits === undefined || sign.length > 1 || (sign === '(') !== (close === ')')) return undefined
  return { digits: (sign === '' || sign === '+' ? '' : '-') + digits, symbol: prefix + suffix, inParentheses: sign === '(' }
}

/** Returns how a value is written, or undefined for null, a list and an object. */
export function typeOfValue(value: Json | undefined): ConfirmedValue['type'] {
  if (typeof value === 'string') return HEX.test(value) ? 'hex' : 'text'
  return typeof value === 'boolean' ? 'bool' : typeof value === 'number' || isLosslessNumber(value) ? 'number' : undefined
}

const numberIn = (text: string, mark: DecimalMark = 'point') => readWithMark(splitNumber(text)?.digits ?? '', mark)

/** Whether a value is a number in any notation. */
export const looksNumeric = (value: Json | undefined): boolean => {
  const text = textOf(value) ?? ''
  return HEX.test(text) || (numberIn(text) ?? numberIn(text, 'comma')) !== undefined
}

/** Whether a value is null, empty, or one of the confirmed marks. The mark -999 also matches -999.0. */
export function isMissing(value: Json | undefined, { missing = [], mayBeAbsent, decimalMark }: ConfirmedValue): boolean {
  if (value === undefined) return mayBeAbsent === true
  const text = value === null ? '' : textOf(value)?.trim()
  if (text === undefined) return false
  const number = missing.length > 0 ? numberIn(text, decimalMark) : undefined
  return text === '' || missing.some((mark) => mark === text || (number !== undefined && numberIn(mark, decimalMark) === number))
}

const TYPE_NAMES = { number: 'a JSON number', text: 'text', hex: 'a hexadecimal number', bool: 'true or false' }

/**
 * Reads a value in the confirmed notation. `findOtherMark` returns a number of the same column that only the other decimal mark fits.
 * @throws {Fault} `source_changed`, `value_empty`.
 */
export function readValue(
  value: Json | undefined,
  confirmed: ConfirmedValue,
  place: () => string,
  findOtherMark: () => string | undefined,
): string | boolean {
  if (isMissing(value, confirmed))
    throw new Fault('value_empty', `${place()} has no value${textOf(value) ? `, only “${textOf(value)}”` : ''}.`, {
      remedy: 'Check the source. If gaps are normal, confirm the source again and let it skip rows without a value.',
    })
  const { as, decimalMark: mark = 'point' } = confirmed
  const changed = (problem: string) => sourceChanged(`${place()} is ${describeValue(value)}, ${problem}.`)
  const written = typeOfValue(value)
  const type = written === 'hex' && as === 'text' ? 'text' : written
  const text = textOf(value)?.trim()
  if (text === undefined || type !== (confirmed.type ?? type)) throw changed(`but was ${TYPE_NAMES[confirmed.type ?? 'number']}`)
  if (as === 'text') return typeof value === 'string' ? value : text
  if (as === 'bool') {
    if (text !== 'true' && text !== 'false') throw changed('not true or false')
    return text === 'true'
  }
  if (type === 'number') return canonicalDecimal(text)
  if (type === 'hex') return BigInt(text).toString()
  const { before = '', after = '' } = confirmed
  if (!text.startsWith(before) || !text.endsWith(after)) throw changed(`but had the form “${before}…${after}”`)
  const { digits = '', symbol, inParentheses } = splitNumber(text.slice(before.length, text.length - after.length)) ?? {}
  const other = readWithMark(digits, mark === 'point' ? 'comma' : 'point')
  const number = readWithMark(digits, mark) ?? (confirmed.eitherMark && other)
  if (number === undefined) throw changed(`which is not a number with a decimal ${mark}`)
  if (symbol !== (confirmed.symbol ?? '')) throw changed(`but was a number ${confirmed.symbol ? `in “${confirmed.symbol}”` : 'on its own'}`)
  if (inParentheses && !confirmed.negativeInParentheses) throw changed('but parentheses were not confirmed as a minus sign')
  if (other === undefined || other === number) return number
  if (confirmed.eitherMark || (!confirmed.thousandsSeparator && digits.includes(mark === 'point' ? ',' : '.')))
    throw changed(`which can be ${number} or ${other}, and the confirmed response did not show which`)
  const evidence = findOtherMark()
  if (evidence !== undefined) throw changed(`but “${evidence}” in the same column no longer has a decimal ${mark}`)
  return number
}

/** Whether a text is a number only with the decimal mark that was not confirmed. */
export const hasOtherMark = (text: string, { decimalMark = 'point' }: ConfirmedValue): boolean =>
  numberIn(text, decimalMark) === undefined && numberIn(text, decimalMark === 'point' ? 'comma' : 'point') !== undefined
