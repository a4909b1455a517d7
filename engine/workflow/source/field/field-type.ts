import type { Json } from '../../../../bricks/kit'
import { splitNumber } from '../../../../bricks/kit/confirmed/read-value'
import { type Location, textOf } from '../../../../bricks/kit/confirmed/source'
import type { TextType } from '../../../../bricks/kit/confirmed/text-types'
import { readTimestamp } from '../../../../bricks/kit/time/timestamp'
import { nameOf } from '../fields'

const ADDRESS = /^0x[\da-f]{40}$/i
const WORD = /^0x[\da-f]{64}$/i
/** A hash does not begin with this many zeros, whereas a number in an ABI word does. */
const PADDED_NUMBER = /^0x0{24}/
const ID_NAME = /\b(?:id|uuid|hash|code|zip|ref|reference)$/
/** The last word says what a field is, apart from a unit: “close time” is a time, and “all time volume” is not. */
const TIME_NAME = /(?:\b(?:time|timestamp|datetime|date|ts|dt|at|updated|expires|expiry|deadline|epoch|unix)|^created)(?: (?:ms|s|utc))?$/

/**
 * Says that a field is no quantity although it may look like one, and which type its text has, if any. Returns undefined for numbers,
 * booleans and ordinary text, which confirming tells apart by itself.
 */
export function fieldTypeOf(location: Location, value: Json | undefined): TextType | 'text' | undefined {
  const text = textOf(value) ?? ''
  const name = nameOf(location)
  if (ADDRESS.test(text)) return 'address'
  if (WORD.test(text) && (ID_NAME.test(name) || !PADDED_NUMBER.test(text))) return 'bytes32'
  const isDigits = /^\d+(?:\.\d+)?$/.test(text)
  const mayBeTime = !isDigits || (TIME_NAME.test(name) && !ID_NAME.test(name))
  if (mayBeTime && readTimestamp(text)?.kind === 'instant') return 'time'
  if (typeof value !== 'string') return undefined
  // Leading zeros would be lost in a number, and “A320” is not 320 of the unit “A”.
  const isLabel = /^0\d+$/.test(text) || (/^\p{L}+\d/u.test(text) && splitNumber(text) !== undefined)
  return isLabel || (ID_NAME.test(name) && !/^\d+$/.test(text)) ? 'text' : undefined
}
