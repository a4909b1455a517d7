import { type AbiParameter, decodeAbiParameters } from 'viem'
import { type ChainAsk, callContract, type Host, type PinnedBlock, type PortValues, type Value } from '../kit'
import { encodeCall } from '../kit/abi/arguments'
import { type ReadFunction, readFunction } from '../kit/abi/signature'
import { abiMismatch, decimalsFor, fieldsOf, fromAbi, recordOf, wireOf } from '../kit/abi/values'
import type { EvmReadConfig } from './config'

/** The wire type of what a function returns: its only result, or a record of all. */
export function callType({ outputs }: ReadFunction, { unit, decimals, decimalsOf }: EvmReadConfig): string {
  const [only, ...others] = outputs
  if (!only || others.length > 0) return recordOf(outputs)
  const type = wireOf(only)
  return type === 'decimal' && unit !== '' ? `decimal(${unit},${decimalsFor(only.name, { decimalsOf }) ?? decimals})` : type
}

/** Calls the function at the block. @throws {Fault} `no_contract`, `abi_mismatch`, `rpc_error`. */
export async function readCall(
  chain: Host['chain'],
  ask: ChainAsk,
  config: EvmReadConfig,
  inputs: PortValues,
  block: PinnedBlock,
): Promise<Value> {
  const fn = readFunction(config.function)
  const bytes = await callContract(chain, ask, { to: config.contract, data: encodeCall(fn, inputs, config), blockHash: block.hash })
  const decoded = attempt(fn, () => decodeAbiParameters(fn.outputs as readonly AbiParameter[], bytes))
  const [only, ...others] = fn.outputs
  if (only && others.length === 0) return fromAbi(only, decoded[0], config)
  return fieldsOf(fn.outputs, Object.fromEntries(fn.outputs.map(({ name }, index) => [name, decoded[index]])), config)
}

function attempt<T>(what: { name: string }, decode: () => T): T {
  try {
    return decode()
  } catch (cause) {
    throw abiMismatch(what, cause)
  }
}
