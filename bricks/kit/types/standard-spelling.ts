import { Fault } from '../fault'
import { readTypedText, writeStandardText } from '../typed-text'
import type { TypedValue } from './form-field'
import { readTypedValue } from './typed-value'
import { parseType } from './types'

/**
 * Reads what a person has typed into a form’s field, and returns the value to sign. Workers accept only the strict
 * notations of {@link readTypedValue}, so a text in any other notation is rewritten in its standard spelling.
 * @throws {Fault} `bad_value`, `address_checksum`, `time_unit`.
 *
 * @example
 * toSignedValue({ name: 'nav', type: 'decimal', value: '+104.52' }).value // => '104.52'
 */
export function toSignedValue(typed: TypedValue): TypedValue {
  if (isSignable(typed)) return typed
  const type = parseType(typed.type)
  // The strict check says best what an empty field needs.
  const value = typed.value === '' ? '' : writeStandardText(type, readTypedText(type, typed.value, { name: typed.name }))
  const signed = { ...typed, value }
  readTypedValue(signed)
  return signed
}

/** Like {@link toSignedValue}, but returns a text that it refuses as it is, for samples and previews. */
export function withStandardSpelling(typed: TypedValue): TypedValue {
  try {
    return toSignedValue(typed)
  } catch (error) {
    if (error instanceof Fault) return typed
    throw error
  }
}

function isSignable(typed: TypedValue): boolean {
  try {
    readTypedValue(typed)
    return true
  } catch (error) {
    if (error instanceof Fault) return false
    throw error
  }
}
