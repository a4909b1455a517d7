import { Fault } from '../fault'
import { decodeUtf } from '../standards/encoding/utf'
import { positionAt, TextFault } from './position'

/** The magic bytes, as Latin-1 strings, of file formats that users may supply by mistake instead of text. */
const OTHER_FORMATS: readonly { start: string; is: string; remedy: string }[] = [
  { start: 'PK\x03\x04', is: 'a ZIP archive', remedy: 'Extract it, and use the file inside.' },
  { start: '\x1f\x8b', is: 'compressed with gzip', remedy: 'Extract it, and use the file inside.' },
  { start: '(\xb5/\xfd', is: 'compressed with Zstandard', remedy: 'Extract it, and use the file inside.' },
  { start: '{\\rtf', is: 'rich text (RTF)', remedy: 'Save it again as plain text.' },
  { start: '%PDF-', is: 'a PDF', remedy: 'Use the JSON file instead.' },
  { start: '\x89PNG', is: 'a picture', remedy: 'Use the JSON file instead.' },
  { start: '\xff\xd8\xff', is: 'a picture', remedy: 'Use the JSON file instead.' },
  { start: 'GIF8', is: 'a picture', remedy: 'Use the JSON file instead.' },
  { start: 'RIFF', is: 'a picture or a recording', remedy: 'Use the JSON file instead.' },
  { start: '\xff\xfe\0\0', is: 'in UTF-32', remedy: 'Save it again as UTF-8.' },
  { start: '\0\0\xfe\xff', is: 'in UTF-32', remedy: 'Save it again as UTF-8.' },
]

/**
 * Decodes a UTF-8 or UTF-16 file, with or without a byte-order mark. Any other encoding is reported instead of guessed, because decoding it
 * as UTF-8 would corrupt its characters.
 * @throws {Fault} `not_text`.
 */
export function textOfBytes(bytes: Uint8Array): string {
  const start = String.fromCharCode(...bytes.subarray(0, 8))
  const other = OTHER_FORMATS.find((each) => start.startsWith(each.start))
  if (other) throw new Fault('not_text', `This is not a UTF-8 text file: it is ${other.is}.`, { remedy: other.remedy })
  if (bytes.length > 0 && bytes.every((byte) => byte === 0))
    throw new Fault('not_text', 'The file contains only zero bytes. It was probably not written completely.', {
      remedy: 'Save or download it again.',
    })
  const encoding = encodingOf(bytes)
  try {
    return decodeUtf(bytes, encoding, { fatal: true })
  } catch {
    return throwDecodingFault(decodeUtf(bytes, encoding), encoding)
  }
}

/** Detects the encoding from the byte-order mark. Without one, a zero in the first two bytes means UTF-16, as JSON starts with ASCII. */
function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le'
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be'
  return 'utf-8'
}

function throwDecodingFault(text: string, encoding: string): never {
  const place = positionAt(text, Math.max(text.indexOf('\ufffd'), 0))
  const before = text.slice(place.at - Math.min(place.column - 1, 20), place.at).trimStart()
  const after = before === '' ? '' : ` after “${before}”`
  throw new TextFault(
    'not_text',
    place,
    encoding === 'utf-8'
      ? {
          what: `the character${after} is not in UTF-8, but in another encoding such as Windows-1252 (“ANSI”).`,
          remedy: 'Open the file in the program it comes from and save it as UTF-8.',
        }
      : { what: `the text${after} is corrupt: it is not valid ${encoding.slice(0, 6).toUpperCase()}.`, remedy: 'Save it again as UTF-8.' },
  )
}
