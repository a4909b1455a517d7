import { isAddress } from 'viem'
import * as z from 'zod'
import { backoffDelayMs } from '../backoff'
import type { ConfigIssue } from '../definition/config-issue'
import { Fault } from '../fault'
import type { Host } from '../host'
import type { Json } from '../json/json'
import { chainIdError } from './chain-id'

/** A config field for the CAIP-2 id of the EVM chain to read. */
export const evmChainSetting = () =>
  z.string().regex(/^eip155:[1-9]\d{0,17}$/, chainIdError('Use an EVM chain’s CAIP-2 id, such as eip155:1.'))

/** A config field for a 20-byte address. It may be empty. */
export const evmAddressSetting = () => z.string().regex(/^(?:0x[0-9a-fA-F]{40})?$/, 'Use an address: 0x and 40 hexadecimal digits.')

/** Reports an address setting that is required but empty, or that fails its EIP-55 checksum. */
export function checkEvmAddress(path: string, address: string, { needed = true } = {}): ConfigIssue[] {
  if (address === '') return needed ? [{ code: 'address_missing', path, message: 'Enter the address of the contract.' }] : []
  if (isAddress(address)) return []
  const message = 'The address has an invalid checksum: a character is wrong or in the wrong case. Copy it again.'
  return [{ code: 'address_checksum', path, message }]
}

/** Options for requests to one chain: the chain’s id, and the timeout, retry and size settings of `ioSettings`. */
export interface ChainRequestOptions {
  chain: string
  timeoutMs: number
  retries: number
  backoffMs: number
  maxBytes: number
}

/** Sends one JSON-RPC request, and retries retryable faults with exponential backoff. @throws {Fault} the faults of `host.chain`. */
export async function requestChain(
  chain: Host['chain'],
  { chain: id, timeoutMs, retries, backoffMs, maxBytes }: ChainRequestOptions,
  method: string,
  params: readonly Json[],
): Promise<Json> {
  for (let attempt = 0; ; attempt++) {
    const delayMs = attempt === 0 ? 0 : backoffDelayMs(attempt - 1, backoffMs)
    try {
      return await chain.request({ chain: id, method, params, timeoutMs, maxBytes, ...(delayMs > 0 ? { delayMs } : {}) })
    } catch (error) {
      if (attempt >= retries || !Fault.from(error).retry) throw error
    }
  }
}

/**
 * Runs `eth_call` at one block and returns the result bytes. The block is identified by its hash (EIP-1898), so that a node without that
 * block fails instead of using another one.
 */
export async function callContract(
  chain: Host['chain'],
  requestOptions: ChainRequestOptions,
  { to, data, blockHash }: { to: string; data: string; blockHash: string },
): Promise<`0x${string}`> {
  const bytes = await requestChain(chain, requestOptions, 'eth_call', [{ to: to.toLowerCase(), data }, { blockHash }])
  if (isHex(bytes) && bytes !== '0x') return bytes
  throw new Fault('no_contract', `${to} on ${requestOptions.chain} returned nothing.`, {
    remedy: 'Check the chain, address and function. No contract with this function existed at this block.',
  })
}

/** Whether `value` is a 0x-prefixed hex string of whole bytes, in either case. */
export const isHex = (value: unknown): value is `0x${string}` => typeof value === 'string' && /^0x(?:[0-9a-f]{2})*$/i.test(value)
