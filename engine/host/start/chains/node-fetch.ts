import * as z from 'zod'
import { type ChainFamily, familyOf } from '../../../../bricks/kit/chains/chain-id'
import { type PostJson, postWithFetch } from '../../../adapters/evm/rpc/batch-transport'
import { isLoopbackUrl, postLoopback } from '../../../adapters/evm/rpc/post-loopback'
import { guardedFetch } from '../../../adapters/http'
import { NotANode } from '../../../adapters/json-rpc/network-errors'
import { NodeBehind } from '../../../adapters/json-rpc/node-behind'
import { isClientRejectedStatus, isPrunedResponse, isRateLimitError } from '../../../adapters/json-rpc/node-limits'
import type { BlockTag, LaggingNode } from '../../../protocol/health/nodes-behind'
import { ssrfExemptionFor } from '../allowed-addresses'
import type { ReadableChain } from '../settings'
import { createBehindRule, isLocalChain, type JudgedNode } from './behind/behind-rule'
import { type JudgedChain, tagOfRequest } from './behind/node-blocks'
import { readResult } from './behind/node-results'

/** Request statistics of one RPC node, as seen by this process. */
export interface NodeStats {
  chain: string
  host: string
  /** The number of requests in the last minute. */
  asked: number
  /** How many of those requests got no response or were rejected. */
  failed: number
  /** Why the last request failed. Null once a later request has succeeded. */
  problem: string | null
}

/** The `fetch` that all chain clients of a process share for RPC requests. */
export interface NodeFetch {
  /** Uses a node that is behind only if its chain has no better one. An old final block merely delays what the engine confirms with it. */
  fetch: typeof fetch
  /** For workflows’ reads, which take a tag’s block for the present. It never returns the block of a node that is behind. */
  fetchCurrent: typeof fetch
  /** Like `fetch`, but also calls a node that is being skipped after a failure. Used to show a node’s current status. */
  fetchIgnoringCooldown: typeof fetch
  /** Posts a batch of EVM requests. It is much cheaper than `fetch` if the chain’s only node is on this machine. */
  post: PostJson
  /** Registers which RPC URLs belong to which chain, and which of them were entered in the app (`typedUrls`). */
  registerChains(chains: readonly (ReadableChain & JudgedChain)[]): void
  /** Asks a chain’s nodes in turn. Returns those that are behind at a tag, none if one is good, and undefined if none responds. */
  findBehind(chain: string, tag: BlockTag): Promise<LaggingNode[] | undefined>
  figures(): NodeStats[]
}

/** Options of `createNodeFetch`. Without a `dataDir`, the blocks that were used are remembered only in memory. */
interface NodeFetchOptions {
  dataDir?: string | undefined
  monotonicMs?: () => number
  wallMs?: () => number
}

const MINUTE_MS = 60_000
const CHECK_TIMEOUT_MS = 8_000
/**
 * How long a failed node is skipped while its chain has another node available. The long cooldown is for nodes that timed out, because
 * retrying those costs a wait.
 */
const COOLDOWN_MS = { short: 10_000, long: 5 * MINUTE_MS }
/**
 * How long requests to a node are serialized after it responds with HTTP 429. Some providers limit concurrent requests and would otherwise
 * reject every retry.
 */
const SERIALIZE_FOR_MS = 10 * MINUTE_MS

interface Node extends JudgedNode {
  chain: string
  host: string
  isTyped: boolean
  isOnlyNode: boolean
  asked: number[]
  failed: number[]
  cooldownUntilMs: number
  /** When the node’s cooldown was last ended early because another node lacked some history. */
  cooldownResetAtMs: number
  /** Requests are serialized until `untilMs`. `last` is the most recently queued request. */
  queue: { untilMs: number; last: Promise<unknown> }
}

/**
 * Creates the `fetch` for RPC nodes. It counts requests and failures per node, and skips a recently failed node while its chain has another
 * (a circuit breaker), or a node that is behind. URLs entered in the app may reach only the public internet and the
 * addresses in `allow` (SSRF protection).
 */
export function createNodeFetch(allow: readonly string[], options: NodeFetchOptions = {}): NodeFetch {
  const { dataDir, monotonicMs: nowMs = () => performance.now(), wallMs = () => Date.now() } = options
  const guarded = guardedFetch(ssrfExemptionFor(allow))
  let nodes = new Map<string, Node>()
  const recent = (times: number[]): number[] => times.filter((atMs) => nowMs() - atMs < MINUTE_MS)

  const recordNow = (times: number[]) => {
    const atMs = nowMs()
    times.push(atMs)
    while (atMs - (times[0] ?? atMs) >= MINUTE_MS) times.shift()
  }
  const isCoolingDown = ({ cooldownUntilMs }: Node) => nowMs() < cooldownUntilMs
  const othersOf = (node: Node) => [...nodes.values()].filter((other) => other !== node && other.chain === node.chain)
  const shouldSkip = (node: Node) => isCoolingDown(node) && othersOf(node).some((other) => !isCoolingDown(other))
  const rule = createBehindRule({ dataDir, monotonicMs: nowMs, wallMs, othersOf })

  /** Ends the cooldown of the other nodes, at most once a minute, because they may have the blocks that `node` lacks. */
  function endOtherCooldowns(node: Node) {
    for (const other of othersOf(node))
      if (isCoolingDown(other) && nowMs() - other.cooldownResetAtMs >= MINUTE_MS)
        Object.assign(other, { cooldownUntilMs: 0, cooldownResetAtMs: nowMs() })
  }

  function sendThrottled({ queue }: Node, send: () => Promise<Response>): Promise<Response> {
    if (nowMs() >= queue.untilMs) return send()
    const reply = queue.last.then(send, send)
    queue.last = reply
    return reply
  }

  function fail(node: Node, problem: string, forMs = COOLDOWN_MS.short) {
    recordNow(node.failed)
    Object.assign(node, { problem, cooldownUntilMs: nowMs() + forMs })
  }

  function markBehind(node: Node) {
    node.problem = 'behind'
    endOtherCooldowns(node)
  }

  /** Makes the client fail over from a node that is behind, if another one is up to date at all of `tags`. */
  async function preferOthers(node: Node, ...tags: BlockTag[]): Promise<void> {
    const available = othersOf(node).filter((other) => !isCoolingDown(other))
    const verdicts = await Promise.all(available.map((other) => Promise.all(tags.map((tag) => rule.recentVerdict(other, tag)))))
    if (verdicts.some((ofNode) => ofNode.every((verdict) => verdict === null))) throw new NotANode('is behind')
  }

  const createFetch =
    (use: 'any' | 'best' | 'current'): typeof fetch =>
    async (input, init) => {
      const { url, headers } = extractBasicAuth(input instanceof Request ? input.url : String(input), init?.headers)
      const node = nodes.get(keyOf(familyOfRequest(init?.body), url))
      // The URL belongs to no configured chain, so treat it as untrusted and apply the SSRF guard.
      if (!node) return guarded(url, { ...init, headers })
      if (use === 'any') return send(node, url, { ...init, headers })
      if (shouldSkip(node)) throw new Error(`${node.host} has just failed, so another node is used.`)
      const isJudged = !node.isOnlyNode || (use === 'current' && !isLocalChain(node.settings))
      const tag = isJudged ? tagOfRequest(init?.body) : undefined
      // A node whose head is behind answers every request with old data, whatever block the request names.
      if (!node.isOnlyNode && (await rule.recentVerdict(node, 'latest'))) {
        markBehind(node)
        await preferOthers(node, 'latest', tag ?? 'latest')
      }
      if (!tag) return send(node, url, { ...init, headers })
      const judge = rule.expectBlock(node, tag)
      const { result, copy } = await readResult(await send(node, url, { ...init, headers }), node.chain)
      const verdict = result === undefined ? null : await judge(result)
      if (!verdict) return copy
      markBehind(node)
      if (use === 'current') throw new NodeBehind(verdict)
      await preferOthers(node, tag)
      return copy
    }

  async function send(node: Node, url: string, init: RequestInit): Promise<Response> {
    recordNow(node.asked)
    try {
      const reply = await sendThrottled(node, () => (node.isTyped ? guarded : fetch)(url, init))
      if (reply.status === 429) node.queue.untilMs = nowMs() + SERIALIZE_FOR_MS
      const diagnosis = node.isOnlyNode || !isBasicRequest(init.body) ? undefined : await diagnoseResponse(reply.clone(), node.chain)
      const mayBePruned = !reply.ok || othersOf(node).some(isCoolingDown)
      const isPruned = mayBePruned && (await isPrunedResponse(reply))
      if (isPruned) endOtherCooldowns(node)
      if (!isPruned && (isClientRejectedStatus(reply.status) || reply.status >= 500)) fail(node, `HTTP status ${reply.status}`)
      else if (diagnosis) fail(node, diagnosis)
      else Object.assign(node, { problem: null, cooldownUntilMs: 0 })
      return reply
    } catch (error) {
      if (init.signal?.aborted) fail(node, 'timed out', COOLDOWN_MS.long)
      else fail(node, 'no response')
      throw error
    }
  }

  const postWithFailover = postWithFetch(createFetch('best'))
  const post: PostJson = async (url, body, timeoutMs) => {
    const node = isLoopbackUrl(url) ? nodes.get(keyOf('evm', url)) : undefined
    // A URL that was entered in the app needs the SSRF guard, and one of several nodes needs the circuit breaker.
    if (!node?.isOnlyNode || node.isTyped || nowMs() < node.queue.untilMs) return postWithFailover(url, body, timeoutMs)
    recordNow(node.asked)
    try {
      const reply = await postLoopback(url, body, timeoutMs)
      if (reply.status === 429) node.queue.untilMs = nowMs() + SERIALIZE_FOR_MS
      if (isClientRejectedStatus(reply.status) || reply.status >= 500) fail(node, `HTTP status ${reply.status}`)
      else Object.assign(node, { problem: null, cooldownUntilMs: 0 })
      return reply
    } catch (error) {
      if (error instanceof Error && error.name === 'TimeoutError') fail(node, 'timed out', COOLDOWN_MS.long)
      else fail(node, 'no response')
      throw error
    }
  }

  return {
    post,
    registerChains(chains) {
      const before = nodes
      nodes = new Map(
        chains.flatMap(({ id, rpcUrls, typedUrls = [], ...settings }) =>
          rpcUrls.map((url): [string, Node] => {
            const key = keyOf(familyOf(id), url)
            const known = before.get(key) ?? {
              asked: [],
              failed: [],
              problem: null,
              cooldownUntilMs: 0,
              cooldownResetAtMs: Number.NEGATIVE_INFINITY,
              queue: { untilMs: 0, last: Promise.resolve() },
            }
            const config = { chain: id, host: new URL(url).host, isTyped: typedUrls.includes(url), isOnlyNode: rpcUrls.length === 1 }
            // The rule’s own requests bypass the circuit breaker, so that their short timeout cannot put a slow node into cooldown.
            const connect: Node['connect'] =
              (timeoutMs = CHECK_TIMEOUT_MS) =>
              async (method, ...params) => {
                const { url: address, headers } = extractBasicAuth(url, { 'content-type': 'application/json' })
                const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
                const init: RequestInit = { method: 'POST', headers, body, signal: AbortSignal.timeout(timeoutMs), redirect: 'error' }
                recordNow(known.asked)
                const { result } = await readResult(await (config.isTyped ? guarded : fetch)(address, init), id)
                if (result === undefined) throw new Error(`The node gave no result for ${method}.`)
                return result
              }
            return [key, { ...known, ...config, settings: { id, ...settings }, connect }]
          }),
        ),
      )
    },
    figures: () =>
      [...nodes.values()].map(({ chain, host, asked, failed, problem }) => ({
        ...{ chain, host, problem },
        asked: recent(asked).length,
        failed: recent(failed).length,
      })),
    fetch: createFetch('best'),
    fetchCurrent: createFetch('current'),
    fetchIgnoringCooldown: createFetch('any'),
    async findBehind(chain, tag) {
      const behind: LaggingNode[] = []
      for (const [index, node] of [...nodes.values()].filter((one) => one.chain === chain).entries()) {
        const reason = await rule.check(node, tag)
        if (reason === null) return []
        if (reason) behind.push({ position: index + 1, host: node.host, reason })
      }
      return behind.length > 0 ? behind : undefined
    },
  }
}

/** Whether a request body is one that every healthy node can serve: `eth_chainId`, or a request for the latest block. */
const isBasicRequest = (body: unknown): boolean =>
  typeof body === 'string' && body.startsWith('{') && /"eth_chainId"|"eth_getBlockByNumber","params":\["latest"/.test(body)

/** Tells the families apart by the namespace of a request’s method. */
const familyOfRequest = (body: unknown): ChainFamily =>
  typeof body === 'string' && /^[^[]*"method":"(?:author|chain|dev|payment|state|system)_/.test(body) ? 'substrate' : 'evm'

const rpcResponseSchema = z.object({
  result: z.union([z.string(), z.object({ timestamp: z.coerce.number() })]).nullish(),
  error: z.object({ code: z.number(), message: z.string() }).nullish(),
})

/** Finds what is wrong with the response to a basic request (see `isBasicRequest`), regardless of its HTTP status. */
async function diagnoseResponse(
  reply: Response,
  chain: string,
): Promise<'too many requests' | 'no valid response for this chain' | undefined> {
  const json: unknown = await reply.json().catch(() => null)
  const { result, error } = rpcResponseSchema.safeParse(json).data ?? {}
  if (error && isRateLimitError(error)) return 'too many requests'
  if (result && typeof result === 'object') return undefined
  return `eip155:${Number(result)}` === chain ? undefined : 'no valid response for this chain'
}

/** Moves the credentials of a URL (`user:password@`) into a Basic `Authorization` header. */
function extractBasicAuth(address: string, given: HeadersInit | undefined): { url: string; headers: Headers } {
  const url = new URL(address)
  const headers = new Headers(given)
  if (url.username === '') return { url: address, headers }
  const credentials = `${decodeURIComponent(url.username)}:${decodeURIComponent(url.password)}`
  headers.set('authorization', `Basic ${Buffer.from(credentials).toString('base64')}`)
  url.username = ''
  url.password = ''
  return { url: url.href, headers }
}

/** Identifies a node by its URL without credentials and fragment. Parachains such as Moonbeam serve a chain of each family at one URL. */
function keyOf(family: ChainFamily, address: string): string {
  const { protocol, host, pathname, search } = new URL(address)
  return `${family} ${protocol}//${host}${pathname}${search}`
}
