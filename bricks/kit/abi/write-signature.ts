import { type AbiFunction, type AbiParameter, parseAbiItem, parseAbiParameters } from 'viem'
import { readAbiShape } from '../codec/abi'
import type { Shape } from '../codec/shape'
import { Fault } from '../fault'

/** One encoded parameter: its port name, its ABI type and its shape. */
export interface Parameter {
  name: string
  abi: AbiParameter
  shape: Shape
}

/** A parsed state-changing function that the brick calls. */
export interface WrittenFunction {
  abi: AbiFunction
  parameters: readonly Parameter[]
}

/**
 * Parses a function signature such as `setPrice(uint256 price, string note)`, also as copied from Solidity with `external` and a semicolon.
 * @throws {Fault} `bad_signature`.
 */
export function readFunction(signature: string): WrittenFunction {
  const text = signature
    .trim()
    .replace(/\s*;$/, '')
    .replace(/^function\s+/, '')
  if (!/^[A-Za-z_$][\w$]*\s*\(/.test(text)) throw badSignature(signature, 'It is not a function signature')
  const parsed: unknown = attempt(signature, () => parseAbiItem(`function ${text}` as string))
  const abi = parsed as AbiFunction
  if (abi.stateMutability === 'view' || abi.stateMutability === 'pure')
    throw badSignature(signature, 'It is a read-only function, so calling it writes nothing')
  return { abi, parameters: nameParameters(signature, abi.inputs) }
}

/** A list of values, such as `int256 price, uint64 at`. @throws {Fault} `bad_signature`. */
export function readParameters(text: string): Parameter[] {
  if (text.trim() === '') return []
  const parsed: unknown = attempt(text, () => parseAbiParameters(text as string))
  return nameParameters(text, parsed as readonly AbiParameter[])
}

function nameParameters(text: string, inputs: readonly AbiParameter[]): Parameter[] {
  const taken = new Set<string>(['run'])
  return inputs.map((abi, index) => {
    const name = abi.name || `arg${index}`
    if (taken.has(name)) throw badSignature(text, `The name “${name}” is already in use`)
    taken.add(name)
    return { name, abi, shape: attempt(text, () => readAbiShape(text, abi)) }
  })
}

function attempt<T>(text: string, parse: () => T): T {
  try {
    return parse()
  } catch (cause) {
    if (cause instanceof Fault) throw new Fault('bad_signature', cause.message, { remedy: REMEDY, cause })
    throw badSignature(
      text,
      (cause instanceof Error ? cause.message.split('\n')[0]?.replace(/\.$/, '') : undefined) ?? 'It cannot be parsed',
      cause,
    )
  }
}

const REMEDY = 'Write it as in Solidity: setPrice(uint256 price, string note).'

const badSignature = (text: string, why: string, cause?: unknown): Fault =>
  new Fault('bad_signature', `“${text}”: ${why}.`, { remedy: REMEDY, cause })
