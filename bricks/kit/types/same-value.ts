import { hexToBytes } from '@noble/hashes/utils.js'
import { isJson } from '../http/body'
import { isLosslessNumber, parseLossless } from '../json/json'
import { serializeValue } from '../plain'
import { decodeUtf8 } from '../standards/encoding/utf'
import type { Value } from './values'

const HEX = /^0x[0-9a-f]+$/i
const BYTES32 = /^0x[0-9a-f]{64}$/

/**
 * Returns a key that is the same for all spellings of one value. An EVM address and other 0x-hex match in any letter case. A `bytes32` that
 * holds text matches that text, with or without its NUL padding. All other text is case-sensitive, including base58 addresses.
 *
 * @example
 * comparisonKey('0xAb5801a7D398351b8bE11C439e05C5B3259aeC9B') // => '0xab5801a7d398351b8be11c439e05c5b3259aec9b'
 * comparisonKey(`0x4d4b52${'00'.repeat(29)}`) // => 'MKR'
 * comparisonKey('Mkr') // => 'Mkr'
 */
export function comparisonKey(text: string): string {
  const key = normalizeHex(stripNulPadding(text))
  return normalizeHex(bytes32Text(key) ?? key)
}

/**
 * Applies {@link comparisonKey} to all text in a value, including list items and the names of fields. Use the result only for comparing.
 *
 * @example
 * comparisonValue({ holders: ['0xAB', 'AB'] }) // => { holders: ['0xab', 'AB'] }
 */
export function comparisonValue(value: Value): Value {
  if (typeof value === 'string') return comparisonKey(value)
  if (typeof value !== 'object' || value === null || isLosslessNumber(value)) return value
  if (Array.isArray(value)) return value.map(comparisonValue)
  const fields = Object.entries(value)
  // Two spellings of one name in the same object would overwrite each other, so such an object keeps its names.
  const collides = new Set(fields.map(([name]) => comparisonKey(name))).size < fields.length
  return Object.fromEntries(fields.map(([name, field]) => [collides ? name : comparisonKey(name), comparisonValue(field)]))
}

/**
 * Whether two values are equal by {@link comparisonValue}. A list or record also equals its JSON text, which is how a setting holds it.
 *
 * @example
 * isSameValue(['0xab'], '["0xAB"]') // => true
 */
export function isSameValue(left: Value, right: Value): boolean {
  const isStructured = typeof left === 'object' && left !== null && !isLosslessNumber(left)
  const other = isStructured && typeof right === 'string' && isJson(right) ? parseLossless(right) : right
  return serializeValue(comparisonValue(left)) === serializeValue(comparisonValue(other))
}

/** Returns the text in a right-padded `bytes32`, given as lower-case 0x-hex, or undefined for a hash, a number or any other bytes. */
export function bytes32Text(hex: string): string | undefined {
  if (!BYTES32.test(hex)) return undefined
  const text = stripNulPadding(decodeUtf8(hexToBytes(hex.slice(2)), { keepBom: true }))
  // The decoder replaces invalid UTF-8 with U+FFFD.
  return text === '' || /[\p{Cc}\ufffd]/u.test(text) ? undefined : text
}

/** Removes the NUL characters that pad text to a fixed size. */
export function stripNulPadding(text: string): string {
  let end = text.length
  while (text[end - 1] === '\0') end--
  return text.slice(0, end)
}

/** White space around hex is ignored, because it often comes along when an address is pasted. */
function normalizeHex(text: string): string {
  const trimmed = text.trim()
  return HEX.test(trimmed) ? trimmed.toLowerCase() : text
}
