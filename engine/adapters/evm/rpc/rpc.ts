import { BaseError, createPublicClient, custom, type Hex, http, type PublicClient, RpcRequestError } from 'viem'
import { Fault } from '../../../../bricks/kit/fault'
import type { ChainSettings } from '../../../interfaces/chain'
import type { RpcFetch } from '../../json-rpc/failover'
import { NotANode, readNetworkError, TIMEOUT_FAILURE } from '../../json-rpc/network-errors'
import { isRateLimitError } from '../../json-rpc/node-limits'
import { hostOf, redactApiKeys } from '../../json-rpc/node-urls'
import { chainNumber } from '../chain-number'
import { createBatchRequest, type PostJson, postWithFetch } from './batch-transport'
import type { RpcCall } from './judge-response'
import { createRpcPolicy, type NodeReply } from './rpc-policy'
import { shareReads } from './share-reads'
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
  fetch?: RpcFetch
  /** The timeout for one node. */
  timeoutMs?: number
  /** Sends requests made close together as one JSON-RPC batch. Not every node supports batches. */
  batch?: boolean
  /** Replaces `fetch` for batches. */
  post?: PostJson
  /** Lets the simulated workers of a thread share their reads. See `shareReads`. */
  sharesReads?: boolean
}

/** The relayer repeats its work at the next poll, so it only tries for another backend, and does not wait for one that lags. */
const RETRY_DELAYS_MS = [0, 0, 0]

/** Creates a viem client that returns the response which `createRpcPolicy` chooses. A node that serves the wrong chain is not used. */
export function createRpc(settings: RpcSettings, options: RpcOptions = {}): PublicClient {
  const { fetch = globalThis.fetch, sharesReads, timeoutMs = 8_000, batch = false, post = postWithFetch(fetch) } = options
  const chain = { name: settings.name, number: chainNumber(settings) }
  function connect(url: string): (call: RpcCall) => Promise<unknown> {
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
      ? custom({ request: createBatchRequest(url, postBatch) }, { retryCount: 0 })
      : http(url, { timeout: timeoutMs, retryCount: 0, fetchFn })
    return transport({}).request
  }
  const nodes = new Map(settings.rpcUrls.map((url) => [url, connect(url)]))
  const nowMs = () => performance.now()
  const policy = createRpcPolicy({ ranking: options.fetch?.ranking, nowMs, retryDelaysMs: RETRY_DELAYS_MS })
  const send = sharesReads ? shareReads(policy, nowMs) : policy

  async function request(call: RpcCall): Promise<unknown> {
    const ask = async (url: string): Promise<NodeReply> => {
      try {
        return { response: { result: await nodes.get(url)?.(call) } }
      } catch (cause) {
        const error = readRpcError(cause)
        return error && !BACKEND_TIMEOUT.test(error.message) ? { response: { error }, cause } : { kind: 'silent', cause }
      }
    }
    const { tried, chosen } = await send(settings.rpcUrls, call, ask, {})
    if (chosen?.response && 'result' in chosen.response) return chosen.response.result
    const failed = chosen ?? tried.findLast(({ kind }) => kind === 'silent' || kind === 'limited')
    throw failed?.cause ?? new NotANode(`gave no valid response to ${call.method}`)
  }
  return createPublicClient({ transport: custom({ request }, { retryCount: 1, retryDelay: 100 }), cacheTime: 0 })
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
  const { phrase, ...facts } = refusal ? TIMEOUT_FAILURE : readNetworkError(error)
  const why = `${tried.length > 1 ? 'the last one' : 'it'} ${redactApiKeys(phrase, rpcUrls)}`
  // The hosts must stay in this phrase, by which `hideNodeHosts` finds them once the message is stored.
  return new Fault('chain_unreachable', `${name} cannot be reached at ${tried.join(', ')}: ${why}.`, {
    remedy: 'Check that the chain runs and that its RPC URL is right, or add another URL.',
    retry: true,
    facts,
    cause: error,
  })
}

/** Reads the revert data of a JSON-RPC error. Nodes put it either in `data` or in `data.data`. Nethermind prefixes it with “Reverted”. */
function readData(data: unknown): Hex | null {
  const digits = typeof data === 'string' ? /^(?:Reverted )?0x([0-9a-f]*)/i.exec(data)?.[1] : undefined
  if (digits !== undefined) return `0x${digits}`
  return typeof data === 'object' && data !== null && 'data' in data ? readData(data.data) : null
}
