import { encodeAbiParameters, type Hex, size, stringToHex } from 'viem'
import {
  amountOf,
  Fault,
  formatCount,
  type InputTypes,
  isHex,
  type PortValues,
  readDecimal,
  scaleToInteger,
  trimDecimal,
  type WireType,
} from '../kit'
import { readWiredJson } from '../kit/abi/argument-ports'
import { type AbiTypes, readAbiTypes } from '../kit/codec/abi'
import { type IntegerRule, toPlain } from '../kit/codec/plain'
import { badTypes } from '../kit/codec/shape'
import { refuseLoss } from '../kit/numbers/amounts'
import { timeToInteger } from '../kit/type-facts/abi-integer'
import type { AnswerConfig } from './config'

/** The maximum size of an encoded response, in bytes. */
export const MAX_RESPONSE_BYTES = 4096

/** The wire types that `response` accepts if no type is set. */
export const AUTOMATIC_TYPES = ['decimal', 'price', 'time', 'bool', 'bytes', 'address(evm)', 'text']

/** Returns the types that the settings declare, or undefined if there are none. A single value is named `response`. @throws {Fault} `bad_types`. */
export function declaredTypes({ types }: AnswerConfig): AbiTypes | undefined {
  if (types.trim() === '') return undefined
  const { parameters, fields } = readAbiTypes(types)
  if (fields.length === 1) return { parameters, fields: fields.map((field) => ({ ...field, name: 'response' })) }
  const reserved = fields.find(({ name }) => name === 'request' || name === 'error')
  if (reserved) throw badTypes(types, `the name “${reserved.name}” is already in use`)
  return { parameters, fields }
}

/** Returns the declared values of the response. Random words have none. @throws {Fault} `bad_types`. */
export const declaredFields = (config: AnswerConfig): AbiTypes['fields'] =>
  config.protocol === 'vrf' ? [] : (declaredTypes(config)?.fields ?? [])

/** Returns the types of the response: the declared ones, or else the one that follows from the wire. */
export const responseTypes = (config: AnswerConfig, inputTypes: InputTypes): AbiTypes =>
  declaredTypes(config) ?? readAbiTypes(`${solidityTypeOf(inputTypes.response)} response`)

function solidityTypeOf(type: WireType | undefined): string {
  if (type?.kind === 'bytes') return type.size === 32 ? 'bytes32' : 'bytes'
  if (type?.kind === 'bool' || type?.kind === 'address') return type.kind
  return type?.kind === 'text' ? 'string' : 'uint256'
}

/** Returns the decimals of the integer at a path such as `prices[0]`, or undefined if none are set. */
export function decimalsAt(where: string, { decimals, decimalsOf }: AnswerConfig): number | undefined {
  const path = where.replace(/\[\d+\]/g, '')
  return Object.hasOwn(decimalsOf, path) ? decimalsOf[path] : decimals
}

/** What an answer is built from. */
export interface AnswerContext {
  config: AnswerConfig
  inputs: PortValues
  inputTypes: InputTypes
}

/** Encodes a Functions response as `Functions.encodeUint256` and `encodeString` do, or as `abi.encode` if types are set. @throws {Fault} */
export function encodeFunctionsResponse(context: AnswerContext): Hex {
  const { config, inputTypes } = context
  const types = responseTypes(config, inputTypes)
  const values = valuesOf(types, context)
  const [first] = values
  const kind = declaredTypes(config) ? undefined : inputTypes.response?.kind
  if (kind === 'text' && typeof first === 'string') return withinLimit(stringToHex(first))
  return withinLimit(kind === 'bytes' && isHex(first) ? first : encodeAbiParameters(types.parameters, values))
}

/** Encodes the arguments of an Any API callback, which start with the request’s id. @throws {Fault} */
export function encodeCallbackArguments(id: Hex, context: AnswerContext): Hex {
  const types = responseTypes(context.config, context.inputTypes)
  return withinLimit(encodeAbiParameters([{ type: 'bytes32' }, ...types.parameters], [id, ...valuesOf(types, context)]))
}

const valuesOf = ({ fields }: AbiTypes, { config, inputs, inputTypes }: AnswerContext) =>
  fields.map((field) => {
    const { name, shape } = field
    const value = Object.hasOwn(inputs, name) ? inputs[name] : undefined
    if (value === undefined) throw new Fault('input_missing', `No value arrived at “${name}”.`, { remedy: `Wire a value to ${name}.` })
    return toPlain(name, shape, readWiredJson(field, inputTypes[name], value), integerRule(config))
  })

/** Times become Unix seconds. Numbers are scaled by their decimals, and must be integers if they have none. */
export const integerRule =
  (config: AnswerConfig): IntegerRule =>
  (where, value) => {
    if (typeof value === 'number') return timeToInteger(value)
    const amount = amountOf(value)
    if (amount === undefined)
      throw new Fault('bad_input', `The value at “${where}” is not a number.`, { remedy: `Check what is wired to ${where}.` })
    const decimals = decimalsAt(where, config)
    if (decimals === undefined && trimDecimal(readDecimal(amount)).scale > 0)
      throw new Fault('decimals_unset', `${amount} at “${where}” is not an integer, and no decimals are set for it.`, {
        remedy: 'Set “Decimals” to what your contract expects, or to 0 to round to an integer.',
      })
    const loss = refuseLoss(amount, decimals ?? 0, `“${where}”`)
    if (loss) throw loss
    return scaleToInteger(amount, decimals ?? 0)
  }

function withinLimit(response: Hex): Hex {
  if (size(response) <= MAX_RESPONSE_BYTES) return response
  throw new Fault(
    'answer_too_large',
    `The response has ${formatCount(size(response))} bytes; the limit is ${formatCount(MAX_RESPONSE_BYTES)}.`,
    { remedy: 'Send less data, or store it elsewhere and send its hash.' },
  )
}
