import { BaseError, createPublicClient, fallback, type Hex, http, type PublicClient, RpcRequestError } from 'viem'
import { Fault } from '../../../bricks/kit/fault'
import type { ChainSettings } from '../../world/chain'
import { chainNumber } from './chain-number'
import { describeNoAnswer } from './no-answer'
import { limitsRequests } from './node-limits'
import { fetchFrom, hostOf } from './served-chain'

/** The part of a chain’s settings that reaching it needs. */
export type RpcSettings = Pick<ChainSettings, 'id' | 'name' | 'rpcUrls'>

/** What a node answered when it refused a request. */
export interface RpcRefusal {
  code: number
  message: string
  /** The revert’s bytes, when there are any. */
  data: Hex | null
}

/** How requests travel. */
export interface RpcOptions {
  /** Replaces the global `fetch`. */
  fetch?: typeof fetch
  /** How long one node may take before the next one is asked. */
  timeoutMs?: number
  /** Sends what is asked in one moment together. Not every node takes that. */
  batch?: boolean
}

/**
 * A client that asks the RPC URLs in their order, and the next one when one does not answer, or serves another chain. It remembers nothing that
 * they say.
 */
export function createRpc(settings: RpcSettings, { fetch, timeoutMs = 8_000, batch = false }: RpcOptions = {}): PublicClient {
  const chain = { name: settings.name, number: chainNumber(settings) }
  return createPublicClient({
    transport: fallback(
      settings.rpcUrls.map((url) =>
        http(url, {
          timeout: timeoutMs,
          retryCount: 0,
          batch: batch && { batchSize: 100, wait: 0 },
          fetchFn: fetchFrom(chain, url, fetch),
        }),
      ),
      // Only a revert is the same at every node: services use any code for limits of their own.
      { retryCount: 1, retryDelay: 100, shouldThrow: (error) => /execution reverted/i.test(readRefusal(error)?.message ?? '') },
    ),
    cacheTime: 0,
  })
}

/** The node’s own refusal inside an error, or null when no node answered. */
export function readRefusal(error: unknown): RpcRefusal | null {
  const inner = error instanceof BaseError ? error.walk((cause) => cause instanceof RpcRequestError) : null
  if (!(inner instanceof RpcRequestError)) return null
  return { code: inner.code, message: inner.details, data: readData(inner.data) }
}

/** Any failure of a request as a Fault: `chain_refused` when a node said no, `chain_unreachable` when none answered. */
export function toChainFault({ name, rpcUrls }: Omit<RpcSettings, 'id'>, error: unknown): Fault {
  const carried = error instanceof BaseError ? error.walk((cause) => cause instanceof Fault) : error
  if (carried instanceof Fault) return carried
  const refusal = readRefusal(error)
  if (refusal)
    return new Fault('chain_refused', `${name} refused a request: ${withoutKeys(refusal.message, rpcUrls)}`, {
      remedy: limitsRequests(refusal)
        ? 'Add the URL of another node, or take a plan that allows more requests.'
        : 'Check that the RPC URL serves this chain with its recent history.',
      retry: true,
      cause: error,
    })
  const tried = rpcUrls.map(hostOf)
  const why = `${tried.length > 1 ? 'the last one' : 'it'} ${withoutKeys(describeNoAnswer(error), rpcUrls)}`
  return new Fault('chain_unreachable', `${name} cannot be reached at ${tried.join(', ')}: ${why}.`, {
    remedy: 'Check that the chain runs and that its RPC URL is right, or add another URL.',
    retry: true,
    cause: error,
  })
}

/** Parts of an address that are shorter are words such as `mainnet`. */
const shortestKey = 12

/** What a node says without the keys in its address, which some repeat when they refuse one. */
export function withoutKeys(text: string, rpcUrls: readonly string[]): string {
  const parts = rpcUrls.flatMap((url) => url.replace(hostOf(url), '').split(/[/?&=:@#]/))
  return parts.filter((part) => part.length >= shortestKey).reduce((rest, key) => rest.replaceAll(key, '…'), text)
}

/** Nodes put the bytes in `data`, or in `data.data`. */
function readData(data: unknown): Hex | null {
  if (typeof data === 'string' && data.startsWith('0x')) return `0x${data.slice(2)}`
  return typeof data === 'object' && data !== null && 'data' in data ? readData(data.data) : null
}
