import { decodeFunctionData, type Hex, parseAbi } from 'viem'
import { decodeArguments, decodeValues, toCallParameter } from '../kit/abi/call-parameters'
import { decimalsFor } from '../kit/abi/values'
import { readFunction, readParameters } from '../kit/abi/write-signature'
import type { CallLayout } from '../kit/definition/call-layout'
import type { ContractWriteConfig } from './config'

const receiverAbi = parseAbi(['function onReport(bytes metadata, bytes report)'])

/** Lays out the function’s arguments, or the values inside the report of `onReport`. @throws {Fault} `bad_signature`. */
export function layoutOf(config: Pick<ContractWriteConfig, 'mode' | 'signature' | 'report' | 'decimalsOf'>): CallLayout {
  const called = config.mode === 'function' ? readFunction(config.signature) : undefined
  const declared = called?.parameters ?? readParameters(config.report)
  const parameters = declared.map((parameter) => toCallParameter(parameter, decimalsFor(parameter.name, config)))
  const decode = (data: Hex) =>
    called ? decodeArguments(parameters, data) : decodeValues(parameters, decodeFunctionData({ abi: receiverAbi, data }).args[1])
  return { calls: [{ name: called?.abi.name ?? 'onReport', parameters, decode }] }
}
