import { decodeUtf8 } from './utf'

/** How ICU’s converter for an encoding differs from the Encoding Standard. */
interface Variant {
  /** The number of bytes of the character that begins with a byte. */
  lengthOf(lead: number): number
  /** Maps a character’s bytes, as one number, to its code point or `INVALID`. Undefined means that the standard applies. */
  map(code: number): number | undefined
}

const INVALID = -1

const isIn = (value: number, first: number, last: number): boolean => value >= first && value <= last

const isEucControl = (code: number): boolean => isIn(code, 0x80, 0x9f) && code !== 0x8e && code !== 0x8f

const SHIFT_JIS: Readonly<Record<number, number>> = { 26: 0x1c, 28: 0x7f, 127: 0x1a, 128: INVALID }

/** The user-defined areas of Big5: the first and last character, and the first private-use code point. */
const BIG5_PRIVATE = [
  [0xfa40, 0xfefe, 0xe000],
  [0x8e40, 0xa0fe, 0xe311],
  [0x8140, 0x8dfe, 0xeeb8],
  [0xc6a1, 0xc8fe, 0xf6b1],
] as const

const big5Index = (code: number): number => (code >> 8) * 157 + (code & 0xff) - ((code & 0xff) < 0x7f ? 0x40 : 0x62)

const VARIANTS: Readonly<Record<string, Variant>> = {
  shift_jis: { lengthOf: (lead) => (isIn(lead, 0x81, 0x9f) || lead >= 0xe0 ? 2 : 1), map: (code) => SHIFT_JIS[code] },
  'euc-jp': {
    lengthOf: (lead) => (lead === 0x8f ? 3 : lead === 0x8e || lead > 0xa0 ? 2 : 1),
    map(code) {
      if (isEucControl(code)) return code
      if (isIn(code, 0x8ee0, 0x8ee2)) return '¢£¬'.charCodeAt(code - 0x8ee0)
      if (isIn(code, 0x8ff3a1, 0x8ff3b4)) return 'ⅰⅱⅲⅳⅴⅵⅶⅷⅸⅹⅠⅡⅢⅣⅤⅥⅦⅧⅨⅩ'.charCodeAt(code - 0x8ff3a1)
      return code === 0x8ff3b7 ? 0x3231 : undefined
    },
  },
  'euc-kr': {
    lengthOf: (lead) => (lead > 0xa0 ? 2 : 1),
    map(code) {
      if (code < 0x80) return undefined
      if (isEucControl(code)) return code
      if ((code & 0xff) < 0xa1 || isIn(code, 0xa2e6, 0xa2e7)) return INVALID
      if (isIn(code, 0xc9a1, 0xc9fe)) return code - 0xc9a1 + 0xe000
      return isIn(code, 0xfea1, 0xfefe) ? code - 0xfea1 + 0xe05e : undefined
    },
  },
  big5: {
    lengthOf: (lead) => (isIn(lead, 0x81, 0xfe) ? 2 : 1),
    map(code) {
      if (code <= 0xff) return code === 0x80 ? code : code === 0xff ? 0xf8f8 : undefined
      if (code === 0xf9fe) return 0x2593
      if (isIn(code, 0xa3c0, 0xa3e0) || !(isIn(code & 0xff, 0x40, 0x7e) || isIn(code & 0xff, 0xa1, 0xfe))) return INVALID
      const area = BIG5_PRIVATE.find(([first, last]) => isIn(code, first, last))
      return area && area[2] + big5Index(code) - big5Index(area[0])
    },
  },
}

/**
 * Decodes with a standard decoder, except for the characters that ICU reads differently. The text then equals that of Node.js’s
 * `TextDecoder`, which uses ICU for these encodings. @throws {TypeError} for invalid bytes.
 */
export function decodeAsIcu(bytes: Uint8Array, encoding: string, decode: (part: Uint8Array) => string): string {
  const variant = VARIANTS[encoding]
  if (!variant) return decode(encoding === 'iso-2022-jp' ? withStandardEscapes(bytes) : bytes)
  let text = ''
  let decodedTo = 0
  for (let at = 0; at < bytes.length; ) {
    const start = at
    const end = at + variant.lengthOf(bytes[at] ?? 0)
    let code = 0
    while (at < end) code = (code << 8) | (bytes[at++] ?? 0)
    const point = variant.map(code)
    if (point === undefined) continue
    if (point === INVALID) throw new TypeError(`The bytes are not valid ${encoding}.`)
    if (start > decodedTo) text += decode(bytes.subarray(decodedTo, start))
    text += String.fromCharCode(point)
    decodedTo = end
  }
  return text + decode(bytes.subarray(decodedTo))
}

/** ICU knows two more escape sequences of ISO-2022-JP, and returns to ASCII at the end of a line. */
function withStandardEscapes(bytes: Uint8Array): Uint8Array {
  const [start, ...runs] = decodeUtf8(bytes, { keepBom: true }).split('\x1b')
  const standardRuns = runs.map((run) =>
    run
      .replace(/^\(H/, '(J')
      .replace(/^&@/, '$B')
      .replace(/^(?:\$[@B]|\(I)([^\r\n]*)(?=[\r\n])/, (line, text) => (text ? `${line}\x1b(B` : '(B')),
  )
  return new TextEncoder().encode([start, ...standardRuns].join('\x1b'))
}
