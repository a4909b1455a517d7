import { type AbiParameter, encodeFunctionData } from 'viem'
import {
  amountOf,
  type ConfigIssue,
  Fault,
  type InputPort,
  type InputTypes,
  type PortValues,
  readDecimal,
  rescale,
  type Value,
  type WireType,
} from '..'
import { readAbiShape } from '../codec/abi'
import { type IntegerRule, toPlain } from '../codec/plain'
import type { Shape } from '../codec/shape'
import { couldBeSeconds, describeBothUnits } from '../time/unix-seconds'
import { readTypedInput } from '../typed-text'
import { readWiredJson, withShape } from './argument-ports'
import type { NamedAbiParameter, ReadFunction } from './signature'
import { type Decimals, decimalsFor, wireOf } from './values'

/** The typed text of each parameter that has one, and the decimals of integers by path, such as `order.price`. */
export interface ArgumentSettings extends Pick<Decimals, 'decimalsOf'> {
  args: Readonly<Record<string, string>>
}

/** The values at a brick’s ports. They take precedence over typed text. */
export interface WiredArguments {
  inputs: PortValues
  inputTypes?: InputTypes | undefined
}

/** Returns the shape of a parameter. The fields of its tuples have the same names as on wires, because they are all named already. */
export const shapeOfParameter = (parameter: NamedAbiParameter): Shape => readAbiShape(parameter.type, parameter)

/** Returns the values to encode, in the order of the parameters. @throws {Fault} for a missing value, or one that does not fit. */
export const readArguments = (
  parameters: readonly NamedAbiParameter[],
  settings: ArgumentSettings,
  wired: WiredArguments = { inputs: {} },
): unknown[] => parameters.map((parameter) => readArgument(parameter, settings, wired))

/** Checks the texts under “Arguments”. Each is tried alone, because the others may be wired. */
export const checkArguments = (parameters: readonly NamedAbiParameter[], settings: ArgumentSettings): ConfigIssue[] =>
  parameters.filter(({ name }) => Object.hasOwn(settings.args, name)).flatMap((parameter) => checkArgument(parameter, settings))

/** Encodes the calldata of a function call. `values` come from {@link readArguments}. */
export function encodeCall({ name, inputs }: ReadFunction, values: unknown[]): `0x${string}` {
  const parameters: readonly AbiParameter[] = inputs
  const abi = [{ type: 'function', name, inputs: parameters, outputs: [], stateMutability: 'view' }] as const
  return encodeFunctionData({ abi, functionName: name, args: values })
}

function checkArgument(parameter: NamedAbiParameter, settings: ArgumentSettings): ConfigIssue[] {
  try {
    readArgument(parameter, settings, { inputs: {} })
    return []
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    return [{ code, path: 'args', message: `${message} ${remedy}` }]
  }
}

/** Returns a parameter’s input port. It is optional if `args` has a text for the parameter. */
export function argumentPortOf(parameter: NamedAbiParameter, args: ArgumentSettings['args']): InputPort {
  const shape = shapeOfParameter(parameter)
  const accepts = shape.kind === 'integer' ? ['decimal', 'price', 'time'] : [wireOf(parameter)]
  return withShape({ title: parameter.name, accepts, ...(Object.hasOwn(args, parameter.name) && { optional: true }) }, shape)
}

function readArgument(parameter: NamedAbiParameter, settings: ArgumentSettings, wired: WiredArguments): unknown {
  const { name } = parameter
  const shape = shapeOfParameter(parameter)
  const { type, value } = wiredValueOf(name, wired) ?? typedValueOf(parameter, settings)
  if (type?.kind !== 'time') return toPlain(name, shape, readWiredJson({ name, shape }, type, value), scaleBy(settings))
  refuseScaledTime(name, settings)
  return toPlain(name, shape, String(Math.floor(Number(value) / 1000)), scaleBy(settings))
}

function wiredValueOf(name: string, { inputs, inputTypes = {} }: WiredArguments): { type: WireType | undefined; value: Value } | undefined {
  const value = Object.hasOwn(inputs, name) ? inputs[name] : undefined
  if (value === undefined) return undefined
  const type = Object.hasOwn(inputTypes, name) ? inputTypes[name] : undefined
  if (type || typeof value !== 'number') return { type, value }
  // Only a time is a number on a wire, so a caller that gives no types may still pass one.
  if (!couldBeSeconds(value)) return { type: { kind: 'time' }, value }
  throw new Fault('time_unit', `${value} at ${name} ${describeBothUnits(value)}.`, { remedy: 'Pass a number as text, in quotes.' })
}

/** A text under “Arguments” means what it would mean in the parameter’s port. */
function typedValueOf(parameter: NamedAbiParameter, { args }: ArgumentSettings): { type: WireType; value: Value } {
  const { name } = parameter
  const text = Object.hasOwn(args, name) ? args[name] : undefined
  if (text !== undefined) return readTypedInput(argumentPortOf(parameter, args), text)
  throw new Fault('input_missing', `No value arrived at “${name}”.`, { remedy: `Wire a value to ${name}, or set it under “Arguments”.` })
}

/** A time is passed as Unix seconds, and three decimals make that milliseconds. Other decimals were meant for an amount. */
export const fitsTime = (decimals: number): boolean => decimals === 0 || decimals === 3

/** @throws {Fault} `time_unit` if the decimals of a parameter that is given a time do not fit one. */
function refuseScaledTime(name: string, settings: Pick<Decimals, 'decimalsOf'>): void {
  const decimals = decimalsFor(name, settings) ?? 0
  if (fitsTime(decimals)) return
  throw new Fault('time_unit', `“${name}” is given a time, which cannot have ${decimals} decimals.`, {
    remedy: `Remove ${name} from “Decimals by name” to pass Unix seconds, or set it to 3 for milliseconds.`,
  })
}

/** Scales a decimal or a price by the decimals of its path. No digit may be lost. */
const scaleBy =
  (settings: ArgumentSettings): IntegerRule =>
  (where, value) => {
    const amount = amountOf(value)
    if (amount === undefined)
      throw new Fault('bad_input', `The value at “${where}” is not a number.`, { remedy: `Check what is wired to ${where}.` })
    const decimals = decimalsFor(where.replace(/\[\d+\]/g, ''), settings) ?? 0
    const exact = readDecimal(amount)
    if (exact.scale <= decimals) return rescale(exact, decimals).coefficient
    throw new Fault('bad_input', `${amount} at ${where} has more than ${decimals} decimals.`, {
      remedy: 'Use a whole number of base units.',
    })
  }
