import { type ConfigIssue, Fault, type InputTypes, readValue, truncate, type Value, type WireType } from '..'
import { acceptsOf, type Shape } from '../codec/shape'
import { diagnoseBytes32, encodeShortText } from './short-text'
import type { Parameter } from './write-signature'

const isBytes32 = (shape: Shape): boolean => shape.kind === 'bytes' && shape.size === 32

/** Returns the wire types that a parameter accepts. A `bytes32`, or a list of them, also accepts text. */
export function acceptedTypes(shape: Shape): string[] {
  if (isBytes32(shape)) return [...acceptsOf(shape), 'text']
  return shape.kind === 'list' && isBytes32(shape.of) ? [...acceptsOf(shape), 'list<text>'] : acceptsOf(shape)
}

/** Converts text that is wired to a `bytes32` parameter. Any other value is returned unchanged. @throws {Fault} `bad_input`. */
export function withShortText(where: string, shape: Shape, type: WireType | undefined, value: Value): Value {
  if (shape.kind === 'list' && type?.kind === 'list' && Array.isArray(value))
    return value.map((item: Value, index) => withShortText(`${where}[${index}]`, shape.of, type.of, item))
  if (!isBytes32(shape) || type?.kind !== 'text' || typeof value !== 'string') return value
  // Text that starts with 0x is meant as bytes, so a truncated hash is refused instead of being written as characters.
  if (/^0x[0-9a-f]+$/i.test(value)) return value.toLowerCase()
  const bytes = encodeShortText(value, 32)
  if (bytes) return bytes
  throw new Fault('bad_input', `The text at “${where}” is longer than the 32 bytes that fit in bytes32.`, {
    remedy: 'Shorten the text, or put a Hash brick before this input if the contract expects a hash.',
  })
}

/** Warns of fixed texts at `bytes32` parameters that are probably mistyped. One that no run can encode is an error. */
export function checkShortTexts(
  parameters: readonly Parameter[],
  { inputs, constants = {} }: { inputs: InputTypes; constants?: Readonly<Record<string, string>> },
): ConfigIssue[] {
  return parameters.flatMap(({ name, shape }) => {
    const [type, constant] = Object.hasOwn(constants, name) ? [inputs[name], constants[name]] : []
    const isText = (type?.kind === 'list' ? type.of : type)?.kind === 'text'
    if (!type || constant === undefined || !isText || !isBytes32(shape.kind === 'list' ? shape.of : shape)) return []
    return [readValue(type, constant, 0)].flat().flatMap((text, index): ConfigIssue[] => {
      const diagnosis = diagnoseBytes32(String(text))
      if (!diagnosis) return []
      const shown = String(text).length > 24 ? `${truncate(String(text), 24)}…` : text
      const subject = `“${shown}” at the bytes32 “${name}${type.kind === 'list' ? `[${index}]` : ''}”`
      const message = `${diagnosis.isEncoded ? `${subject} is sent as text` : `Every run will be refused because of ${subject}`}: ${diagnosis.advice}`
      return [{ code: 'bytes32_suspect', severity: diagnosis.isEncoded ? 'warning' : 'error', port: name, message }]
    })
  })
}
