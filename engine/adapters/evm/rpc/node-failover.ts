import { stringify } from 'lossless-json'
import * as z from 'zod'
import { Fault, type Json, parseLossless } from '../../../../bricks/kit'
import type { ChainId } from '../../../interfaces/chain'
import type { WallClock } from '../../../interfaces/clock'
import type { HttpRequest } from '../../../interfaces/http'
import { hideNodeHosts } from '../../../protocol/record/hide-node-hosts'
import { nodeBehindFault } from '../../json-rpc/node-behind'
import { isClientRejectedStatus, isNodeSpecificLimit, isNullIfPruned, isRateLimitError, readPrunedError } from '../../json-rpc/node-limits'
import { redactApiKeys } from '../../json-rpc/node-urls'
import { postRpc, tooLarge } from './post-rpc'
import { chainIdMismatchFault } from './verify-chain-id'

/** A readable chain and its RPC URLs in failover order. The URLs may contain API keys and must never be shown. */
export interface ChainNode {
  id: ChainId
  rpcUrls: readonly string[]
}

interface RpcRequest {
  jsonrpc: '2.0'
  id: number
  method: string
  params: readonly Json[]
}

/** What one node did with a request. A `final` response is returned at once; after any other outcome the next node is tried. */
type Outcome =
  | { kind: 'final' | 'refused' | 'pruned'; text: string }
  | { kind: 'limited'; retryAfter: string | null }
  | { kind: 'rejected' }
  | { kind: 'silent'; error: unknown }

/** The longest timeout of a request to a chain. */
export const MAX_TIMEOUT_MS = 30_000
/**
 * The grace period for pruned history. A node that is down may have the history that another node has pruned, so for `waitMs` the request
 * fails as transient instead of reporting the history as lost. A failure that was last seen `forgetMs` ago belongs to an earlier outage.
 */
const HISTORY_GRACE = { waitMs: 30_000, forgetMs: 300_000 }

const rpcResponseSchema = z.union([
  z.object({ error: z.object({ code: z.int(), message: z.string(), data: z.unknown().optional() }) }),
  z.object({ result: z.unknown() }).refine(({ result }) => result !== undefined),
])

const RATE_LIMIT_REMEDY = 'Add the URL of another node, or choose a plan that allows more requests.'

/**
 * No node served a request, and at least one refused it because of a rate limit. If the chain has only one node, `headers` holds its
 * Retry-After.
 */
export class NodesRateLimited extends Fault {
  constructor(
    message: string,
    readonly headers: Record<string, string>,
  ) {
    super('chain_unreachable', message, { remedy: RATE_LIMIT_REMEDY, retry: true })
  }
}

/**
 * Creates the function that sends a JSON-RPC request with failover: the nodes are tried in order, within one shared timeout, until one
 * responds. A JSON-RPC error counts as a response, unless it comes from a limit of that particular node or from its pruned history. Such an
 * error is returned only if no other node serves the request.
 */
export function createFailover(fetch: typeof globalThis.fetch, clock: WallClock) {
  /** The URLs of nodes that have already confirmed their chain id. */
  const verifiedUrls = new Set<string>()
  const outages = new Map<string, { sinceMs: number; lastMs: number }>()

  async function askNode(id: ChainId, url: string, request: RpcRequest, maxBytes: number, signal: AbortSignal): Promise<Outcome> {
    if (!verifiedUrls.has(url) && (await verifyChainId(id, url, signal, fetch))) verifiedUrls.add(url)
    const { status, text, retryAfter } = await postRpc(url, request, maxBytes, signal, fetch)
    const pruned = readPrunedError(status, text)
    if (pruned)
      return {
        kind: 'pruned',
        text: JSON.stringify({ error: { ...pruned, message: hideNodeHosts(redactApiKeys(pruned.message, [url]), [url]) } }),
      }
    if (status === 429 || (status === 503 && retryAfter !== null)) return { kind: 'limited', retryAfter }
    if (isClientRejectedStatus(status)) return { kind: 'rejected' }
    const response = rpcResponseSchema.parse(parseLossless(text))
    if ('error' in response) {
      if (isRateLimitError(response.error)) return { kind: 'limited', retryAfter }
      return { kind: isNodeSpecificLimit(request.method, response.error) ? 'refused' : 'final', text: stringify(response) ?? '' }
    }
    const isMissing = response.result === null && isNullIfPruned(request.method)
    return { kind: isMissing ? 'refused' : 'final', text: stringify({ result: headerOnly(request.method, response.result) }) ?? '' }
  }

  /** Records that a node failed while another lacked the history, and returns whether it is still worth waiting for. */
  function isWithinGrace(url: string): boolean {
    const lastMs = clock.nowMs()
    const known = outages.get(url)
    const sinceMs = known && lastMs - known.lastMs < HISTORY_GRACE.forgetMs ? known.sinceMs : lastMs
    outages.set(url, { sinceMs, lastMs })
    return lastMs - sinceMs < HISTORY_GRACE.waitMs
  }

  return async ({ id, rpcUrls }: ChainNode, request: RpcRequest, { timeoutMs, maxBytes }: Pick<HttpRequest, 'timeoutMs' | 'maxBytes'>) => {
    const signal = AbortSignal.timeout(Math.min(timeoutMs, MAX_TIMEOUT_MS))
    const tried: (Outcome & { url: string })[] = []
    for (const url of rpcUrls) {
      const outcome = await askNode(id, url, request, maxBytes, signal).catch((error: unknown): Outcome => {
        if (error instanceof Fault && error.code === 'http_too_large') throw tooLarge(id, maxBytes)
        if (signal.aborted && !tried.some((one) => 'text' in one)) throw timedOut(id, request.method, timeoutMs, error)
        return { kind: 'silent', error }
      })
      if (outcome.kind === 'final') {
        if (tried.some(({ kind }) => kind === 'pruned')) outages.delete(url)
        return outcome.text
      }
      tried.push({ ...outcome, url })
    }
    const response = tried.findLast(({ kind }) => kind === 'refused') ?? tried.findLast(({ kind }) => kind === 'pruned')
    const failed = tried.filter(({ kind }) => kind === 'limited' || kind === 'silent')
    const isWaiting = response?.kind === 'pruned' && failed.filter(({ url }) => isWithinGrace(url)).length > 0
    if (response && 'text' in response && !isWaiting) return response.text
    const errors = tried.map((one) => one.kind === 'silent' && one.error)
    throw nodeBehindFault(id, errors) ?? unreachable(id, request.method, tried)
  }
}

const FAILURES: Record<Outcome['kind'], string> = {
  final: 'answered',
  refused: 'refused the request',
  pruned: 'no longer keeps that history',
  limited: 'is rate limiting or rejects the key',
  rejected: 'is rate limiting or rejects the key',
  silent: 'did not respond',
}

function unreachable(id: ChainId, method: string, tried: readonly (Outcome & { url: string })[]): Fault {
  const last = tried.at(-1)
  const cause = last?.kind === 'silent' ? last.error : undefined
  if (cause instanceof Fault && cause.code === 'chain_id_mismatch')
    return new Fault(
      cause.code,
      hideNodeHosts(
        cause.message,
        tried.map(({ url }) => url),
      ),
      cause.toJSON(),
    )
  // Workers sign these faults, and evidence is passed on, so a node is named by its position and never by its host.
  const message = `${id} cannot be read by ${method}: ${tried.map(({ kind }, index) => `node ${index + 1} ${FAILURES[kind]}`).join(', ')}.`
  const retryAfter = tried.length === 1 && last?.kind === 'limited' ? last.retryAfter : null
  if (tried.some(({ kind }) => kind === 'limited')) return new NodesRateLimited(message, retryAfter ? { 'retry-after': retryAfter } : {})
  const remedy =
    last?.kind === 'rejected' ? RATE_LIMIT_REMEDY : 'Check that the chain runs and that its RPC URL is right, or add another URL.'
  return new Fault('chain_unreachable', message, { remedy, retry: true, cause })
}

const timedOut = (id: ChainId, method: string, timeoutMs: number, cause: unknown): Fault =>
  new Fault('http_timeout', `No node of ${id} responded to ${method} within ${timeoutMs} ms.`, {
    remedy: 'Raise “Timeout”, or add a faster node to the settings.',
    retry: true,
    cause,
  })

/**
 * Checks a node’s chain id, because data from the wrong chain would look just as valid. Returns true if the id matches, and false if the
 * node does not report one, in which case the caller sends its request anyway.
 * @throws {Fault} `chain_id_mismatch`.
 */
async function verifyChainId(id: ChainId, url: string, signal: AbortSignal, fetch: typeof globalThis.fetch): Promise<boolean> {
  const rpcRequest = { jsonrpc: '2.0', id: 1, method: 'eth_chainId', params: [] }
  const rpcResponse = await postRpc(url, rpcRequest, 0, signal, fetch)
    .then(({ text }) => JSON.parse(text))
    .catch(() => null)
  const found = Number(rpcResponse?.result ?? Number.NaN)
  if (!Number.isSafeInteger(found)) return false
  if (id !== `eip155:${found}`) throw chainIdMismatchFault(id, url, found, id.replace('eip155:', ''))
  return true
}

function headerOnly(method: string, result: unknown): unknown {
  if (!method.startsWith('eth_getBlockBy') || typeof result !== 'object' || result === null) return result
  const header: Record<string, unknown> = { ...result }
  for (const list of ['transactions', 'withdrawals', 'uncles']) delete header[list]
  return header
}
