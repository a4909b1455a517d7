import { decodeUtf, decodeUtf8 } from './utf'

/**
 * Decodes text in an encoding of the WHATWG Encoding Standard, given by one of its labels. Tables are loaded only when they are needed.
 * @throws {RangeError} for an unknown label.
 * @throws {TypeError} for invalid bytes.
 *
 * @example
 * await decodeText(Uint8Array.of(0x80), 'windows-1252') // => '€'
 */
export async function decodeText(bytes: Uint8Array, label: string): Promise<string> {
  if (/^utf-?8$/i.test(label)) return decodeUtf8(bytes, { fatal: true })
  const { TextDecoder: PinnedDecoder } = await import('@exodus/bytes/encoding.js')
  const decoder = new PinnedDecoder(label, { fatal: true })
  const { encoding } = decoder
  if (encoding === 'utf-16le' || encoding === 'utf-16be') return decodeUtf(bytes, encoding, { fatal: true })
  const { decodeAsIcu } = await import('./icu-variants')
  return decodeAsIcu(bytes, encoding, (part) => decoder.decode(part))
}
