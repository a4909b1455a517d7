import { Fault } from '../fault'
import { serializeValue } from '../plain'
import { formatIsoTime } from '../time/unix-seconds'
import { readValue } from '../types/read-value'
import type { WireType } from '../types/types'
import { amountOf, type Value } from '../types/values'

/** The max length of a Constant’s text, and so of a value that is typed into an input. */
export const MAX_CONSTANT_LENGTH = 100_000

/**
 * Writes a value in its standard spelling, which bundles and signed values hold. {@link readValue} reads it back.
 *
 * @example
 * writeStandardText(parseType('list<decimal>'), ['5000', '3000']) // => '["5000","3000"]'
 */
export function writeStandardText(type: WireType, value: Value): string {
  if (type.kind === 'optional') return value === null ? '' : writeStandardText(type.of, value)
  if (type.kind === 'time' && typeof value === 'number') return formatIsoTime(value)
  if (type.kind === 'price') return amountOf(value) ?? ''
  return type.kind !== 'json' && typeof value === 'string' ? value : serializeValue(value)
}

/** Returns the text to store for a value that was typed as `text`: that text if {@link readValue} agrees, or else the standard spelling. */
export function storedTextOf(type: WireType, text: string, value: Value): string {
  try {
    if (serializeValue(readValue(type, text, 0)) === serializeValue(value)) return text
  } catch (error) {
    if (!(error instanceof Fault)) throw error
  }
  return writeStandardText(type, value)
}
