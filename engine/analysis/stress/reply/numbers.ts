import { type Exact, readDecimal, rescale, writeDecimal } from '../../../../bricks/kit'
import { splitNumber } from '../../../../bricks/kit/confirmed/read-value'
import { readWithMark } from '../../../../bricks/kit/numbers/written-number'
import type { Field, TextEdit } from './layout'

/** The number in a field, and the edit that replaces it with another in the same notation. */
export interface FieldNumber {
  value: Exact
  write(value: Exact): TextEdit
}

/** A hex string of 40 or more digits is an address or a hash, not a quantity. */
const HEX_QUANTITY = /^0x[0-9a-f]{1,39}$/i
const PLAIN = /^[-+]?\d{1,100}(?:\.\d{1,100})?(?:e[-+]?\d\d?)?$/i
/** A number as people write it, with separators, a currency or a unit: `$1,234.50`, `1.234,5 EUR`. */
const FORMATTED = /^([$€£¥]?\s?)(-?\d{1,40}(?:[.,']\d{1,40}){0,12})(?:\s?[%€°]?[A-Za-z/]{0,8})$/

/** Reads a field as an exact number. Returns undefined if it holds none. */
export function numberIn({ text, start, end, isWord, integer: scale }: Field): FieldNumber | undefined {
  const fieldNumber = (value: Exact, format: (next: Exact) => string): FieldNumber => ({
    value,
    write: (next) => ({ start, end, text: format(next) }),
  })
  if (scale) return fieldNumber(whole(scale.value), (next) => scale.encode(integer(next)))
  if (isWord)
    return fieldNumber(whole(BigInt.asIntN(256, BigInt(`0x${text}`))), (next) =>
      BigInt.asUintN(256, integer(next)).toString(16).padStart(64, '0'),
    )
  if (HEX_QUANTITY.test(text)) return fieldNumber(whole(BigInt(text)), (next) => integer(next).toString(16).replace(/^-?/, '$&0x'))
  if (PLAIN.test(text)) return fieldNumber(readDecimal(text), writeDecimal)
  const [, prefix = '', digits] = FORMATTED.exec(text) ?? []
  if (digits === undefined) return writtenNumberIn(text, fieldNumber)
  // A last comma is the decimal mark, unless it separates a group of three digits as in 1,234.
  const hasDecimalComma = /,\d+$/.test(digits) && !/^-?[1-9]\d{0,2}(?:,\d{3})+$/.test(digits)
  const plain = hasDecimalComma ? digits.replace(/[.']/g, '').replace(',', '.') : digits.replace(/[,']/g, '')
  if (!PLAIN.test(plain)) return undefined
  const suffix = text.slice(prefix.length + digits.length)
  return fieldNumber(readDecimal(plain), (next) => prefix + writeDecimal(next).replace('.', hasDecimalComma ? ',' : '.') + suffix)
}

/** Reads the other notations of a confirmed source, such as `1 234,5`, `-₹20` and `(4.5)`. A text with letters may be a label. */
function writtenNumberIn(text: string, fieldNumber: (value: Exact, format: (next: Exact) => string) => FieldNumber) {
  const { digits = '', symbol = '' } = (!/\p{L}/u.test(text) && splitNumber(text)) || {}
  const mark = readWithMark(digits, 'point') === undefined ? 'comma' : 'point'
  const number = readWithMark(digits, mark)
  if (number === undefined) return undefined
  return fieldNumber(readDecimal(number), (next) => writeDecimal(next).replace('.', mark === 'comma' ? ',' : '.') + symbol)
}

const whole = (coefficient: bigint): Exact => ({ coefficient, scale: 0 })

const integer = (value: Exact): bigint => rescale(value, 0, 'down').coefficient
