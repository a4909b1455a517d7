import { Fault } from '../fault'
import { canonicalJson } from '../json/canonical'
import { parseLossless } from '../json/json'
import { plainValue } from '../plain'
import { decodeUtf8 } from '../standards/encoding/utf'
import { formatType, type WireType } from '../types/types'
import { refuseValue, type Value } from '../types/values'

/**
 * Encodes a value for hashing: the UTF-8 bytes of the RFC 8785 JSON of its plain form. Equal values have equal bytes, and a missing
 * optional value is `null`.
 * @throws {Fault} `bad_input` if the value is not of `type`.
 */
export function encodeCanonical(type: WireType, value: Value | undefined): Uint8Array {
  const plain = plainValue(value ?? null)
  check(type, plain)
  return new TextEncoder().encode(canonicalJson(plain))
}

/** The inverse of {@link encodeCanonical}. @throws {Fault} `not_json`, or `bad_input` if the bytes are not a canonical value of `type`. */
export function decodeCanonical(type: WireType, bytes: Uint8Array): Value {
  const text = decodeText(bytes)
  const value = plainValue(parseLossless(text))
  if (canonicalJson(value) !== text)
    throw new Fault('bad_input', 'The bytes are JSON, but not in canonical form.', { remedy: 'Encode the value again.' })
  check(type, value)
  return value
}

function check(type: WireType, value: Value) {
  const reason = refuseValue(type, value)
  if (reason !== undefined)
    throw new Fault('bad_input', `The value is no ${formatType(type)}: ${reason}.`, { remedy: 'Check what is wired to the port.' })
}

function decodeText(bytes: Uint8Array): string {
  try {
    return decodeUtf8(bytes, { fatal: true, keepBom: true })
  } catch (cause) {
    throw new Fault('bad_input', 'The bytes are no UTF-8 text.', { remedy: 'Encode the value again.', cause })
  }
}
