import type { Hex } from 'viem'
import type { InputTypes, WireType } from '../kit'
import { decodeArguments, toCallParameter } from '../kit/abi/call-parameters'
import { decimalsFor } from '../kit/abi/values'
import type { CallLayout, LaidOutCall, ParameterSource } from '../kit/definition/call-layout'
import { readItemField } from '../kit/safe/argument-source'
import { decodeSafePayload } from '../kit/safe/payload'
import type { SafeCallsConfig } from './config'
import { type Argument, ID_PORT, LIST_PORT, type ListedCall, readCalls, valuesTakenBy } from './listed-calls'
import { hasId } from './payday'
import { roundSourceOf } from './rounds'

/** Lays out the calls of one item, each with its coins as the last parameter. @throws {Fault} `bad_signature`. */
export function layoutOf(config: SafeCallsConfig): CallLayout {
  const calls = readCalls(config).map(layOutCall)
  const otherInputs: InputTypes = {}
  const round = roundSourceOf(config)
  const idFields = [readItemField(config.idField), ...(round?.field ? [round.field] : [])]
  if (round?.input) otherInputs[round.input] = { kind: 'text' }
  if (config.forEach) otherInputs[LIST_PORT] = { kind: 'list', of: itemTypeOf(calls, idFields) }
  else if (hasId(config, {})) otherInputs[ID_PORT] = { kind: 'text' }
  return { calls, otherInputs, itemChecks: ['confirmedList'] }
}

function layOutCall(listed: ListedCall): LaidOutCall {
  const { index, name, abi, args, coins, settings } = listed
  const parameters = valuesTakenBy(listed).map((argument) =>
    toCallParameter(argument, decimalsFor(argument.name, argument), sourceOf(argument, index)),
  )
  function decode(data: Hex) {
    const call = decodeSafePayload(data)?.items[0]?.calls.find(({ rule }) => Number(rule) === index)
    if (!call) return undefined
    const values = abi ? decodeArguments(args, call.data) : [call.to]
    return coins ? [...values, call.value] : values
  }
  return { name, ...(abi && { contract: settings.contract }), parameters, decode }
}

function sourceOf({ source, setting }: Argument, index: number): ParameterSource {
  if (source.from === 'fixed') return { from: 'setting', path: ['calls', index, ...setting.split('.')], text: source.text }
  return source.from === 'item' ? { from: 'item', port: LIST_PORT, field: source.field } : source
}

/** Returns the type of an item that has an id and every field that the calls take. The field with the empty name is the item itself. */
function itemTypeOf(calls: readonly LaidOutCall[], idFields: readonly string[]): WireType {
  const fields = new Map<string, WireType>(idFields.map((field) => [field, { kind: 'text' }]))
  for (const { source, wire } of calls.flatMap(({ parameters }) => parameters)) if (source.from === 'item') fields.set(source.field, wire)
  return fields.get('') ?? { kind: 'record', fields: Object.fromEntries(fields) }
}
