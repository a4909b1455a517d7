// UTF-8 has no tables and never changes, so this is the one decoder that is taken from the host. Decoding libraries use it too.
const lenient = new TextDecoder('utf-8', { ignoreBOM: true })
const strict = new TextDecoder('utf-8', { ignoreBOM: true, fatal: true })

interface DecodeOptions {
  /** Throws a TypeError for invalid bytes, which otherwise become U+FFFD. */
  fatal?: boolean
  keepBom?: boolean
}

/** Decodes UTF-8, and removes a byte-order mark unless `keepBom` is set. */
export const decodeUtf8 = (bytes: Uint8Array, { fatal, keepBom }: DecodeOptions = {}): string =>
  (fatal ? strict : lenient).decode(!keepBom && bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? bytes.subarray(3) : bytes)

/** Decodes UTF-8 or UTF-16, and removes a byte-order mark. */
export function decodeUtf(bytes: Uint8Array, encoding: 'utf-8' | 'utf-16le' | 'utf-16be', { fatal = false } = {}): string {
  if (encoding === 'utf-8') return decodeUtf8(bytes, { fatal })
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const units = new Uint16Array(bytes.length >> 1).map((_, at) => view.getUint16(2 * at, encoding === 'utf-16le'))
  let text = ''
  for (let at = units[0] === 0xfeff ? 1 : 0; at < units.length; at += 8192) text += String.fromCharCode(...units.subarray(at, at + 8192))
  // A last single byte is an incomplete character, as a lone lead surrogate is.
  if (bytes.length % 2 === 1) text = text.replace(/[\ud800-\udbff]?$/, '\ud800')
  if (fatal && !text.isWellFormed()) throw new TypeError(`The bytes are not valid ${encoding}.`)
  return text.toWellFormed()
}
