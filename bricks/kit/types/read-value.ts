import { Fault } from '../fault'
import { parseLossless } from '../json/json'
import { canonicalDecimal } from '../numbers/decimal-text'
import { parseCalendar } from '../time/calendar'
import { formatType, type WireType } from './types'
import { refuseValue, type Value } from './values'

/**
 * Parses the standard spelling of a value, which bundles and signed values hold. What people type goes through `readTypedText` instead.
 * Owners have signed these texts, so each must keep its value.
 *
 * Decimals and prices are numbers, and a price gets the time `nowMs` and the source “setting”. Text is taken unchanged, bytes and addresses
 * are hex, and a time is Unix ms or `2026-01-31T12:00:00Z`. All other types are JSON. For an optional type, empty text means null.
 * @throws {Fault} `bad_value`.
 *
 * @example
 * readValue(parseType('decimal(USD)'), ' 3482.240 ', 0) // => '3482.24'
 */
export function readValue(type: WireType, text: string, nowMs: number): Value {
  let value: Value
  try {
    value = read(type, text, nowMs)
  } catch (cause) {
    throw badValue(type, text, cause)
  }
  if (refuseValue(type, value) !== undefined) throw badValue(type, text)
  return value
}

const ISO_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?Z$/

function read(type: WireType, text: string, nowMs: number): Value {
  const trimmed = text.trim()
  switch (type.kind) {
    case 'text':
      return text
    case 'decimal':
      return canonicalDecimal(trimmed)
    case 'price':
      return {
        amount: canonicalDecimal(trimmed),
        base: type.base ?? null,
        quote: type.quote ?? null,
        timeMs: nowMs,
        sources: ['setting'],
      }
    case 'bytes':
    case 'address':
      return trimmed.toLowerCase()
    case 'time':
      // Adding 0 turns -0 into 0.
      return ISO_TIME.test(trimmed) ? parseCalendar(trimmed) : Number(trimmed || Number.NaN) + 0
    case 'optional':
      return trimmed === '' ? null : read(type.of, text, nowMs)
    default:
      return parseLossless(trimmed)
  }
}

const badValue = (type: WireType, text: string, cause?: unknown): Fault =>
  new Fault('bad_value', `“${text.slice(0, 60)}” is not of type ${formatType(type)}.`, {
    remedy: 'Write a value of that type: 3482.24 for a decimal or a price, {"a":1} for JSON.',
    cause,
  })
