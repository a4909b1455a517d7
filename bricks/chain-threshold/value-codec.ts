import { encodeAbiParameters } from 'viem'
import { type Exact, Fault, type Hex, type StateWatch } from '../kit'
import { encodeCall, readArguments } from '../kit/abi/arguments'
import { decodeReturn } from '../kit/abi/decode-return'
import { sampleAbiValue } from '../kit/abi/sample-value'
import { type NamedAbiParameter, type ReadFunction, readFunction } from '../kit/abi/signature'
import { abiMismatch, rangeOf } from '../kit/abi/values'
import type { ThresholdConfig } from './config'

/** A balance is decoded like the return value of a function with one result. */
const BALANCE: ReadFunction = { name: 'balance', inputs: [], outputs: [{ name: 'balance', type: 'uint256' }] }

/** A codec for the watched number: it decodes the number from an RPC result, and encodes a sample result. */
export interface ValueCodec {
  scale: number
  range: { from: bigint; below: bigint }
  /** @throws {Fault} `no_contract`, `abi_mismatch`. */
  read(reading: Hex): Exact
  /** Encodes an RPC result that contains this integer. */
  write(integer: bigint): Hex
}

/** Digits after the point in the watched number. */
export const scaleOf = ({ mode, decimals }: ThresholdConfig): number => (mode === 'balance' ? 18 : decimals)

/** Returns the RPC request that reads the watched number. @throws {Fault} for an invalid signature or arguments. */
export function rpcRequestOf({ mode, account, contract, function: signature, args }: ThresholdConfig): StateWatch['read'] {
  if (mode === 'balance') return { method: 'eth_getBalance', params: [account.toLowerCase()] }
  const fn = readFunction(signature)
  return {
    method: 'eth_call',
    params: [{ to: contract.toLowerCase(), data: encodeCall(fn, readArguments(fn.inputs, { args, decimalsOf: {} })) }],
  }
}

/** Builds the codec for the number that the settings watch. @throws {Fault} `bad_signature`, `bad_threshold`. */
export function valueCodecOf(config: ThresholdConfig): ValueCodec {
  const fn = config.mode === 'balance' ? BALANCE : readFunction(config.function)
  const { path, type, range } = pickResult(fn, config.mode === 'balance' ? '' : config.result.trim())
  const isFlag = type === 'bool'
  const scale = isFlag ? 0 : scaleOf(config)

  function integerIn(reading: Hex): bigint {
    const decoded = decodeReturn(fn, reading)
    const results: unknown = Object.fromEntries(fn.outputs.map(({ name }, at) => [name, decoded[at]]))
    const value = path.split('.').reduce((within, name) => Reflect.get(Object(within), name), results)
    return BigInt(typeof value === 'boolean' ? value : String(value))
  }

  return {
    scale,
    range,
    read(reading) {
      if (reading === '0x')
        throw new Fault('no_contract', `${fn.name}() of ${config.contract} on ${config.chain} returned nothing.`, {
          remedy: 'Check the chain, address and function. No contract with this function existed at this block.',
        })
      const coefficient = integerIn(reading)
      if (coefficient < range.from || coefficient >= range.below) throw abiMismatch(fn)
      return { coefficient, scale }
    },
    write(integer) {
      const value = isFlag ? integer === 1n : integer
      return encodeAbiParameters(
        fn.outputs,
        fn.outputs.map((result) => sampleAbiValue(result, (at) => (at === path ? value : undefined))),
      )
    },
  }
}

type Result = { path: string; type: string; range: ValueCodec['range'] }

/** Finds the watched number among a function’s results. @throws {Fault} `bad_threshold`. */
export function pickResult({ name, outputs }: ReadFunction, wanted: string): Result {
  const all = numbersIn(outputs)
  const exact = all.filter(({ path }) => path === wanted)
  const [found, ...others] = exact.length > 0 ? exact : all.filter(({ path }) => wanted === '' || path.endsWith(`.${wanted}`))
  if (found && others.length === 0) return found
  const message =
    all.length === 0
      ? `${name}() returns no number.`
      : `Choose which result of ${name}() to watch: ${all.map(({ path }) => path).join(', ')}.`
  throw new Fault('bad_threshold', message, {
    remedy: 'Choose a function that returns a number, and enter that number’s name under “Result”.',
  })
}

const numbersIn = (results: readonly NamedAbiParameter[], within = ''): Result[] =>
  results.flatMap(({ name, type, components = [] }) => {
    const path = `${within}${name}`
    if (type === 'tuple') return numbersIn(components, `${path}.`)
    const range = type === 'bool' ? { from: 0n, below: 2n } : rangeOf(type)
    return range ? [{ path, type, range }] : []
  })
