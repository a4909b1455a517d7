import { type ChainRequestOptions, callContract, type Host, type PinnedBlock, type Value } from '../kit'
import { amountScales } from '../kit/abi/amount-fields'
import { encodeCall, readArguments, type WiredArguments } from '../kit/abi/arguments'
import { decodeReturn } from '../kit/abi/decode-return'
import { type ReadFunction, readFunction } from '../kit/abi/signature'
import { fieldsOf, fromAbi, recordOf, scaleOfField, wireOf } from '../kit/abi/values'
import type { EvmReadConfig } from './config'

/** The wire type of what a function returns: its only result, or a record of all. */
export function callType({ outputs }: ReadFunction, config: EvmReadConfig): string {
  const [only, ...others] = outputs
  if (!only || others.length > 0) return recordOf(outputs)
  const type = wireOf(only)
  return type === 'decimal' && config.unit !== '' ? `decimal(${config.unit},${scaleOfField(only, amountScales(outputs, config))})` : type
}

/** Calls the function at the block. @throws {Fault} `no_contract`, `abi_mismatch`, `rpc_error`. */
export async function readCall(
  chain: Host['chain'],
  requestOptions: ChainRequestOptions,
  config: EvmReadConfig,
  wired: WiredArguments,
  block: PinnedBlock,
): Promise<Value> {
  const fn = readFunction(config.function)
  const bytes = await callContract(chain, requestOptions, {
    to: config.contract,
    data: encodeCall(fn, readArguments(fn.inputs, config, wired)),
    blockHash: block.hash,
  })
  const decoded = decodeReturn(fn, bytes)
  const scales = amountScales(fn.outputs, config)
  const [only, ...others] = fn.outputs
  if (only && others.length === 0) return fromAbi(only, decoded[0], scales)
  return fieldsOf(fn.outputs, Object.fromEntries(fn.outputs.map(({ name }, index) => [name, decoded[index]])), scales)
}
