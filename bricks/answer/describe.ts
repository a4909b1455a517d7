import { concat, decodeAbiParameters, decodeFunctionData, type Hex, hexToBigInt, hexToString, size, slice } from 'viem'
import { type DescribedCall, isHex } from '../kit'
import { operatorAbi, routerAbi } from '../kit/requests/abi'
import type { AnswerConfig } from './config'
import { declaredTypes } from './response'

type Argument = DescribedCall['args'][number]

/** Describes a Functions or Any API answer by its request id and its decoded response or error. Returns undefined for other data. */
export function describeAnswer(config: AnswerConfig, data: string): DescribedCall | undefined {
  if (config.protocol === 'vrf' || !isHex(data)) return undefined
  try {
    return config.protocol === 'functions' ? describeFunctions(config, data) : describeAnyApi(config, data)
  } catch {
    // The call was made with other settings, so the caller falls back to its signature.
    return undefined
  }
}

/** Names what the consumer gets: an error, or a single integer as it reads it. Other responses can be long, so they are left out. */
export function describeAnswered(config: AnswerConfig, data = ''): string {
  const [, only, other] = describeAnswer(config, data)?.args ?? []
  if (only && config.protocol === 'functions' && isHex(data) && decodeFunctionData({ abi: routerAbi, data }).args[2] !== '0x')
    return 'the request with an error'
  return only && !other && /^u?int\d*$/.test(only.type) ? `the request with ${only.value}` : 'the request'
}

function describeFunctions(config: AnswerConfig, data: Hex): DescribedCall {
  const [id, response, err] = decodeFunctionData({ abi: routerAbi, data }).args
  const values =
    err === '0x' ? (declaredValues(config, [], response) ?? [guessArgument('response', response)]) : [guessArgument('error', err)]
  return { name: 'answer', args: [{ name: 'id', type: 'bytes32', value: id }, ...values] }
}

function describeAnyApi(config: AnswerConfig, data: Hex): DescribedCall {
  const { functionName, args } = decodeFunctionData({ abi: operatorAbi, data })
  const [id, , , , , last] = args
  const encoded = functionName === 'fulfillOracleRequest' ? concat([id, last]) : last
  const head = [{ type: 'bytes32' }] as const
  const values = declaredValues(config, head, encoded) ?? [
    guessArgument('response', size(encoded) === 64 ? slice(encoded, 32) : decodeAbiParameters([...head, { type: 'bytes' }], encoded)[1]),
  ]
  return { name: functionName, args: [{ name: 'requestId', type: 'bytes32', value: id }, ...values] }
}

/** Decodes the values of the declared types, which follow the parameters in `head`. Returns undefined if no types are declared. */
function declaredValues(config: AnswerConfig, head: readonly { type: string }[], encoded: Hex): Argument[] | undefined {
  const types = declaredTypes(config)
  if (!types) return undefined
  const values = decodeAbiParameters([...head, ...types.parameters], encoded).slice(head.length)
  return types.parameters.map(({ type }, index) => ({ name: types.fields[index]?.name ?? '', type, value: show(values[index]) }))
}

const show = (value: unknown): string =>
  typeof value === 'object' && value !== null ? `[${Object.values(value).map(show).join(', ')}]` : String(value)

/** The settings do not say what was wired, so a word with a zero upper half is shown as a number, and readable UTF-8 as text. */
function guessArgument(name: string, bytes: Hex): Argument {
  if (/^0x0{32}[0-9a-f]{32}$/.test(bytes)) return { name, type: 'uint256', value: String(hexToBigInt(bytes)) }
  const text = hexToString(bytes)
  // biome-ignore lint/plugin: This only decides how a call is displayed.
  const isText = size(new TextEncoder().encode(text)) === size(bytes) && /^(?:[^\p{C}\ufffd]|[\t\n])+$/u.test(text)
  return isText ? { name, type: 'string', value: text } : { name, type: 'bytes', value: bytes }
}
