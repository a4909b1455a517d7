import { BaseError, createPublicClient, custom, fallback, type Hex, http, type PublicClient, RpcRequestError, type Transport } from 'viem'
import { Fault } from '../../../../bricks/kit/fault'
import type { ChainSettings } from '../../../interfaces/chain'
import { describeNetworkError } from '../../json-rpc/network-errors'
import { isRateLimitError } from '../../json-rpc/node-limits'
import { hostOf, redactApiKeys } from '../../json-rpc/node-urls'
import { chainNumber } from '../chain-number'
import { createBatchRequest, type PostJson, postWithFetch } from './batch-transport'
import { verifyingChainId } from './verify-chain-id'

/** The chain settings that are needed to connect to its nodes. */
export type RpcSettings = Pick<ChainSettings, 'id' | 'name' | 'rpcUrls'>

/** A JSON-RPC error response from a node. */
export interface RpcErrorResponse {
  code: number
  message: string
  /** The revert data, if the error has any. */
  data: Hex | null
}

/** Transport options of the RPC client. */
export interface RpcOptions {
  /** Replaces the global `fetch`. */
  fetch?: typeof fetch
  /** The timeout for one node, after which the next node is tried. */
  timeoutMs?: number
  /** Sends requests made close together as one JSON-RPC batch. Not every node supports batches. */
  batch?: boolean
  /** Replaces `fetch` for batches. */
  post?: PostJson
}

/**
 * Creates a viem client with failover: it tries the RPC URLs in order, and moves on when a node fails or serves the wrong chain. Responses
 * are not cached.
 */
export function createRpc(settings: RpcSettings, options: RpcOptions = {}): PublicClient {
  const { fetch = globalThis.fetch, timeoutMs = 8_000, batch = false, post = postWithFetch(fetch) } = options
  const chain = { name: settings.name, number: chainNumber(settings) }
  function transportTo(url: string): Transport {
    const verified = verifyingChainId(chain, url, fetch)
    const fetchFn: typeof fetch = (input, init) =>
      verified(
        () => fetch(input, init),
        () => init?.signal,
      )
    const postBatch = (body: string) =>
      verified(
        () => post(url, body, timeoutMs),
        () => AbortSignal.timeout(timeoutMs),
      )
    const transport = batch
      ? custom({ request: createBatchRequest(url, postBatch) }, { retryCount: 0 })({})
      : http(url, { timeout: timeoutMs, retryCount: 0, fetchFn })({})
    // `fallback` would otherwise build the transport again for every request.
    return () => transport
  }
  return createPublicClient({
    transport: fallback(
      settings.rpcUrls.map(transportTo),
      // Only a revert skips failover, since every node would return it. Providers use arbitrary error codes for their own limits.
      { retryCount: 1, retryDelay: 100, shouldThrow: (error) => /execution reverted/i.test(readRpcError(error)?.message ?? '') },
    ),
    cacheTime: 0,
  })
}

/** Extracts the node’s JSON-RPC error from a viem error. Returns null if there is none, as after a network failure. */
export function readRpcError(error: unknown): RpcErrorResponse | null {
  const inner = error instanceof BaseError ? error.walk((cause) => cause instanceof RpcRequestError) : null
  if (!(inner instanceof RpcRequestError)) return null
  return { code: inner.code, message: inner.details, data: readData(inner.data) }
}

/** pallet-revive’s node is a proxy, and returns this error if the Substrate node behind it does not respond. That is no refusal. */
const BACKEND_TIMEOUT = /client error: Request timeout$/

/**
 * Converts a failed RPC request to a Fault: `chain_refused` if a node returned a JSON-RPC error, and `chain_unreachable` if no node
 * responded. An error that already is or wraps a Fault yields that Fault.
 */
export function toChainFault({ name, rpcUrls }: Omit<RpcSettings, 'id'>, error: unknown): Fault {
  const wrappedFault = error instanceof BaseError ? error.walk((cause) => cause instanceof Fault) : error
  if (wrappedFault instanceof Fault) return wrappedFault
  const refusal = readRpcError(error)
  if (refusal && !BACKEND_TIMEOUT.test(refusal.message))
    return new Fault('chain_refused', `${name} refused a request: ${redactApiKeys(refusal.message, rpcUrls)}`, {
      remedy: isRateLimitError(refusal)
        ? 'Add the URL of another node, or choose a plan that allows more requests.'
        : 'Check that the RPC URL serves this chain with its recent history.',
      retry: true,
      cause: error,
    })
  const tried = rpcUrls.map(hostOf)
  const why = `${tried.length > 1 ? 'the last one' : 'it'} ${refusal ? 'timed out' : redactApiKeys(describeNetworkError(error), rpcUrls)}`
  return new Fault('chain_unreachable', `${name} cannot be reached at ${tried.join(', ')}: ${why}.`, {
    remedy: 'Check that the chain runs and that its RPC URL is right, or add another URL.',
    retry: true,
    cause: error,
  })
}

/** Reads the revert data of a JSON-RPC error. Nodes put it either in `data` or in `data.data`. Nethermind prefixes it with “Reverted”. */
function readData(data: unknown): Hex | null {
  const digits = typeof data === 'string' ? /^(?:Reverted )?0x([0-9a-f]*)/i.exec(data)?.[1] : undefined
  if (digits !== undefined) return `0x${digits}`
  return typeof data === 'object' && data !== null && 'data' in data ? readData(data.data) : null
}
