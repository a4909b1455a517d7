import { LosslessNumber } from 'lossless-json'
import { canonicalDecimal } from '../decimal'
import { Fault } from '../fault'
import { isLosslessNumber, type Json, MAX_DEPTH, readNumber } from '../json'
import { placeIn, TextFault } from './place'
import { JsonReader, type JsonRules } from './reader'

export { TextFault, type TextPlace } from './place'
export { textOfBytes } from './text-of-bytes'

/**
 * Reads JSON as people write, save and paste it: also with comments, trailing commas, names without quotes, single or curly quotes, within
 * a block of code or after `const x =`. What is read is what the clean text says, every digit kept; all else is refused with its place.
 * Replies of sources are no such texts: {@link parseLossless} reads them, by the letter.
 * @throws {TextFault} `not_json`, `too_deep`.
 */
export const readJsonText = (text: string): Json =>
  read(text, {
    number: exactNumber,
    repeated: (name, at, values) => {
      const doubt = repeatedName(text, name, at, values)
      if (doubt) throw doubt
    },
    maxDepth: MAX_DEPTH,
  })

/** As many losses of a kind as are named: nobody reads more, and to find the place of each takes a look through the text before it. */
const MAX_LOSSES = 20

/**
 * {@link readJsonText} for what holds plain numbers, such as a graph: the value is that of `JSON.parse`. `losses` name what such a reading
 * loses without a word: a number’s last digits (`rounded_number`), and the first of two fields with one name (`repeated_name`).
 * @throws {TextFault} `not_json`, `too_deep`.
 */
export function readPlainJson(text: string): { value: unknown; losses: TextFault[] } {
  const losses: TextFault[] = []
  const isEnough = (code: string) => losses.filter((loss) => loss.code === code).length >= MAX_LOSSES
  const value = read(text, {
    number(literal, at) {
      const number = Number(literal)
      if (!isExactly(number, literal) && !isEnough('rounded_number'))
        losses.push(
          new TextFault('rounded_number', placeIn(text, at), {
            what: `${literal} has more digits than a number keeps here, and counts as ${number}.`,
            remedy: 'Write it in quotes where a text is taken.',
          }),
        )
      return number
    },
    repeated(name, at, values) {
      if (isEnough('repeated_name')) return
      const doubt = repeatedName(text, name, at, values)
      if (doubt) losses.push(doubt)
    },
    maxDepth: Number.POSITIVE_INFINITY,
  })
  return { value, losses }
}

function read(text: string, rules: JsonRules): Json {
  const reader = new JsonReader(text, rules)
  try {
    return reader.read()
  } catch (error) {
    if (error instanceof RangeError)
      return reader.fail({ what: 'too many levels are nested in one another.', remedy: 'Make it flatter.' }, 0, 'too_deep')
    throw error
  }
}

const exactNumber = (literal: string): Json => {
  try {
    return readNumber(literal)
  } catch (error) {
    // More digits than any value may have: the brick that uses it says so.
    if (error instanceof Fault) return new LosslessNumber(literal)
    throw error
  }
}

function isExactly(number: number, literal: string): boolean {
  try {
    return Number.isFinite(number) && canonicalDecimal(String(number)) === canonicalDecimal(literal)
  } catch (error) {
    if (error instanceof Fault) return false
    throw error
  }
}

/** Undefined when both say the same, so that nothing is lost. */
function repeatedName(text: string, name: string, at: number, [first, second]: readonly [Json, Json]): TextFault | undefined {
  if (isSame(first, second)) return undefined
  return new TextFault('repeated_name', placeIn(text, at), {
    what: `“${name}” stands twice in one object, with two values.`,
    remedy: 'Keep the one that is meant.',
  })
}

/** Stops at the first difference, so that names which repeat at every level cost no more than the text is long. */
function isSame(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (isLosslessNumber(a) || isLosslessNumber(b)) return String(a) === String(b)
  if (Array.isArray(a) || Array.isArray(b))
    return Array.isArray(a) && Array.isArray(b) && a.length === b.length && a.every((item, at) => isSame(item, b[at]))
  const names = Object.keys(a)
  return names.length === Object.keys(b).length && names.every((name) => Object.hasOwn(b, name) && isSame(a[name], b[name]))
}
