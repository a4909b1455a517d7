import { encodeAbiParameters, encodeFunctionData, type Hex, parseAbi } from 'viem'
import {
  amountOf,
  Fault,
  type InputTypes,
  type PortValues,
  readDecimal,
  type SettleContext,
  scaleToInteger,
  trimDecimal,
  type Value,
} from '../kit'
import { readWiredJson } from '../kit/abi/argument-ports'
import { type Parameter, readFunction, readParameters } from '../kit/abi/write-signature'
import { withShortText } from '../kit/abi/write-text'
import { type IntegerRule, type Plain, toPlain } from '../kit/codec/plain'
import { MAX_DECIMALS, refuseLoss } from '../kit/numbers/amounts'
import { timeToInteger } from '../kit/type-facts/abi-integer'
import type { ContractWriteConfig } from './config'
import { encodeCreMetadata } from './cre-metadata'

const receiverAbi = parseAbi(['function onReport(bytes metadata, bytes report)'])
const metadataTypes = [{ type: 'bytes32' }, { type: 'bytes32' }, { type: 'bytes32' }, { type: 'uint64' }] as const

/** The parameters that take values. @throws {Fault} `bad_signature`. */
export const parametersOf = ({ mode, signature, report }: ContractWriteConfig): readonly Parameter[] =>
  mode === 'function' ? readFunction(signature).parameters : readParameters(report)

/**
 * The call data for one report.
 * @throws {Fault} `decimals_unset`, `value_lost`, `overflow`, `input_missing`, `bad_input`.
 */
export function encodeCall(context: SettleContext<ContractWriteConfig>): Hex {
  const { config, inputs, inputTypes, nowMs, deployment, bundle, run } = context
  const parameters = parametersOf(config)
  const values = valuesOf(parameters, inputs, inputTypes, ruleOf(config))
  if (config.mode === 'function') {
    const { abi } = readFunction(config.signature)
    return encodeFunctionData({ abi: [abi], functionName: abi.name, args: values })
  }
  const metadata =
    config.mode === 'cre'
      ? encodeCreMetadata(config, deployment)
      : encodeAbiParameters(metadataTypes, [deployment, bundle, run, BigInt(nowMs)])
  const report = encodeAbiParameters(
    parameters.map(({ abi }) => abi),
    values,
  )
  return encodeFunctionData({ abi: receiverAbi, functionName: 'onReport', args: [metadata, report] })
}

function valuesOf(parameters: readonly Parameter[], inputs: PortValues, types: InputTypes, rule: IntegerRule): Plain[] {
  return parameters.map((parameter) => {
    const { name, shape } = parameter
    const value = Object.hasOwn(inputs, name) ? inputs[name] : undefined
    if (value === undefined) throw new Fault('input_missing', `No value arrived at “${name}”.`, { remedy: `Wire a value to ${name}.` })
    return toPlain(name, shape, withShortText(name, shape, types[name], readWiredJson(parameter, types[name], value)), rule)
  })
}

/** Returns the decimals for a path such as `orders[0].price`, which are set under `orders.price`. */
function decimalsAt(where: string, { decimalsOf }: ContractWriteConfig): number | undefined {
  const path = where.replace(/\[\d+\]/g, '')
  return Object.hasOwn(decimalsOf, path) ? decimalsOf[path] : undefined
}

/** Times become Unix seconds, amounts are scaled by their configured decimals, and other numbers are written unchanged. */
export const ruleOf =
  (config: ContractWriteConfig): IntegerRule =>
  (where, value) => {
    if (typeof value === 'number') return timeToInteger(value, config.timeUnit)
    const amount = requireAmount(where, value)
    const decimals = decimalsAt(where, config)
    if (decimals === undefined) return requireInteger(where, amount)
    const loss = refuseLoss(amount, decimals, `“${where}”`)
    if (loss) throw loss
    return scaleToInteger(amount, decimals)
  }

function requireAmount(where: string, value: Value): string {
  const amount = amountOf(value)
  if (amount !== undefined) return amount
  throw new Fault('bad_input', `The value at “${where}” cannot be encoded: it is not a number.`, {
    remedy: `Check what is wired to ${where}.`,
  })
}

function requireInteger(where: string, amount: string): bigint {
  const { coefficient, scale } = trimDecimal(readDecimal(amount))
  if (scale === 0) return coefficient
  throw new Fault('decimals_unset', `${amount} at “${where}” is not an integer, and no decimals are set for it.`, {
    remedy:
      scale > MAX_DECIMALS
        ? 'Round it first.'
        : `Set ${scale} decimal${scale === 1 ? '' : 's'} or more under “Decimals”, to match your contract. If it takes integers, round to 0 decimals first.`,
  })
}
