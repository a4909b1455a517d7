import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import { base64pad, base64url, base64urlpad } from 'multiformats/bases/base64'
import { Fault } from '../fault'
import { decodeUtf8 } from '../standards/encoding/utf'

/** The supported text encodings of bytes. */
export const TEXT_FORMS = ['hex', 'base64', 'base64url'] as const

/** One of {@link TEXT_FORMS}. */
export type TextForm = (typeof TEXT_FORMS)[number]

/** Encodes bytes, given as 0x-hex, as text: hex with 0x, base64 with padding, or base64url without padding. */
export function writeBytes(form: TextForm, hex: string): string {
  const bytes = hexToBytes(hex.slice(2))
  if (form === 'hex') return hex
  return form === 'base64' ? base64pad.baseEncode(bytes) : base64url.baseEncode(bytes)
}

/**
 * Decodes text to bytes, returned as 0x-hex. Accepts only the output of {@link writeBytes}, except that hex may lack the 0x or use
 * capitals, and base64url may be padded.
 * @throws {Fault} `bad_encoding`.
 */
export function readBytes(form: TextForm, text: string): string {
  const trimmed = text.trim()
  if (form === 'hex') {
    const found = /^(?:0[xX])?((?:[0-9a-fA-F]{2})*)$/.exec(trimmed)
    if (!found)
      throw badEncoding(
        text,
        /^(?:0[xX])?[0-9a-fA-F]*$/.test(trimmed) ? 'it has half a byte too many' : 'hex has the digits 0–9 and a–f only',
      )
    return `0x${(found[1] ?? '').toLowerCase()}`
  }
  const base = form === 'base64' ? base64pad : trimmed.endsWith('=') ? base64urlpad : base64url
  let bytes: Uint8Array
  try {
    bytes = base.baseDecode(trimmed)
  } catch (cause) {
    throw badEncoding(text, `it is no ${form}`, cause)
  }
  if (base.baseEncode(bytes) !== trimmed)
    throw badEncoding(text, form === 'base64' ? 'its padding “=” is missing or wrong' : 'its padding is wrong')
  return `0x${bytesToHex(bytes)}`
}

/** Encodes text as UTF-8, returned as 0x-hex. @throws {Fault} `bad_input` for a lone surrogate. */
export function utf8Bytes(text: string): string {
  if (!text.isWellFormed())
    throw new Fault('bad_input', 'The text holds half a character (a lone surrogate), which has no UTF-8 form.', {
      remedy: 'Check whether an earlier brick truncated the text in the middle of a character.',
    })
  return `0x${bytesToHex(utf8ToBytes(text))}`
}

/** Decodes UTF-8 bytes, given as 0x-hex, to text. @throws {Fault} `bad_encoding`. */
export function utf8Text(hex: string): string {
  try {
    return decodeUtf8(hexToBytes(hex.slice(2)), { fatal: true, keepBom: true })
  } catch (cause) {
    throw badEncoding(hex, 'its bytes are no UTF-8 text', cause)
  }
}

const badEncoding = (text: string, why: string, cause?: unknown): Fault =>
  new Fault('bad_encoding', `“${text.trim().slice(0, 60)}” cannot be decoded: ${why}.`, {
    remedy: 'Check that “Format” matches the input.',
    cause,
  })
