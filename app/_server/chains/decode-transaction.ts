import { type Abi, type AbiParameter, decodeEventLog, decodeFunctionData, type Hex } from 'viem'
import type { ChainTransaction } from '@/app/_schemas'
import {
  anchorAbi,
  feedAbi,
  feedFactoryAbi,
  feedGroupAbi,
  oracleAnchorAbi,
  phatFeedAbi,
  randomnessAbi,
  requestsAbi,
  sampleReceiverAbi,
  sampleTokenAbi,
} from '@/engine/server'
import { NAMED_CONSUMERS } from './sample-contracts'

type Decoded = NonNullable<ChainTransaction['call']>

const ABIS: readonly Abi[] = [
  oracleAnchorAbi,
  feedFactoryAbi,
  phatFeedAbi,
  anchorAbi,
  feedAbi,
  feedGroupAbi,
  requestsAbi,
  randomnessAbi,
  sampleTokenAbi,
  sampleReceiverAbi,
  ...NAMED_CONSUMERS.map(({ abi }) => abi),
]

/** Decodes a call’s function and arguments. Returns null if none of this installation’s contracts has the function. */
export function decodeCall(data: Hex): Decoded | null {
  for (const abi of ABIS) {
    try {
      const { functionName, args } = decodeFunctionData({ abi, data })
      const item = abi.find((one) => one.type === 'function' && one.name === functionName)
      return { name: functionName, args: nameArguments(item && 'inputs' in item ? item.inputs : [], args ?? []) }
    } catch {
      // The function is not in this ABI, so the next one is tried.
    }
  }
  return null
}

/** Decodes a log’s event and values. Returns null if none of this installation’s contracts has the event. */
export function decodeEvent({ data, topics }: { data: Hex; topics: [Hex, ...Hex[]] | [] }): Decoded | null {
  for (const abi of ABIS) {
    try {
      const { eventName, args } = decodeEventLog({ abi, data, topics })
      if (eventName === undefined) continue
      return { name: eventName, args: Object.entries(args ?? {}).map(([name, value]) => ({ name, value: formatArgument(value) })) }
    } catch {
      // The event is not in this ABI, so the next one is tried.
    }
  }
  return null
}

/** Pairs arguments with their names. A tuple is flattened into its fields. */
function nameArguments(inputs: readonly AbiParameter[], values: readonly unknown[]): Decoded['args'] {
  return inputs.flatMap(({ name = '' }, index) => {
    const value = values[index]
    if (typeof value === 'object' && value !== null && !Array.isArray(value))
      return Object.entries(value).map(([field, inner]) => ({ name: `${name}.${field}`, value: formatArgument(inner) }))
    return [{ name, value: formatArgument(value) }]
  })
}

const formatArgument = (value: unknown): string => (Array.isArray(value) ? value.map(formatArgument).join(', ') : String(value))
