import { keccak256, stringToBytes } from 'viem'
import { Fault, isHex, readDecimal, rescale, type Value } from '../kit'
import { shapeOfParameter } from '../kit/abi/arguments'
import { encodeShortText } from '../kit/abi/short-text'
import type { NamedAbiParameter } from '../kit/abi/signature'
import { rangeOf } from '../kit/abi/values'
import { readTypedText } from '../kit/typed-text'
import { readElement } from '../kit/typed-text/read'
import { parseLeaf } from '../kit/typed-text/syntax'

/** A value as a log stores it: numbers as scaled integers, hex in lower case, and indexed text as its hash. */
export type Literal = bigint | boolean | string

/** A field that is filtered, with its decimals. */
export type FilteredField = NamedAbiParameter & { path: string; scale: number }

/** Builds the fault for an invalid filter. */
export const badFilter = ({ path }: { path: string }, why: string): Fault =>
  new Fault('bad_filter', `The filter on “${path}”: ${why}.`, { remedy: 'Correct or remove it under “Filter”.' })

/** Reads one value of a filter as typed text, by its field’s type. @throws {Fault} `bad_filter`. */
export function readLiteral(field: FilteredField, text: string): Literal {
  const { type, indexed, scale } = field
  const value = readQuotedText(field, text) ?? readByType(field, text)
  if (typeof value === 'boolean') return value
  const written = String(value)
  if (indexed && type === 'string') return keccak256(stringToBytes(written))
  if (indexed && type === 'bytes' && isHex(written)) return keccak256(written)
  const range = rangeOf(type)
  if (!range) return written
  const exact = readDecimal(written)
  if (exact.scale > scale) throw badFilter(field, `${text} has more than ${scale} decimals; set the field’s decimals under “Decimals”`)
  const { coefficient } = rescale(exact, scale)
  if (coefficient >= range.from && coefficient < range.below) return coefficient
  throw badFilter(field, `${text} with ${scale} decimals does not fit ${type}`)
}

/** In a filter, double quotes mark a text. A `bytes32` therefore takes `"123"` as three characters, while bare digits are refused. */
function readQuotedText({ type }: FilteredField, text: string): string | undefined {
  const quoted = type === 'bytes32' ? /^"(?!0x)([^"]*)"$/i.exec(text)?.[1] : undefined
  return quoted === undefined ? undefined : encodeShortText(quoted, 32)
}

function readByType(field: FilteredField, text: string): Value {
  try {
    const shape = shapeOfParameter(field)
    // A number is an item of the filter’s list, where the 000 of “1, 000” is refused.
    return shape.kind === 'integer' ? readElement(shape, parseLeaf(text), '') : readTypedText(shape, text, { isAbi: true })
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    throw badFilter(field, `${error.message} ${error.remedy}`.replace(/\.$/, ''))
  }
}
