import * as z from 'zod'
import { type ChainFamily, familyOf } from '../../../../bricks/kit/chains/chain-id'
import { type PostJson, postWithFetch } from '../../../adapters/evm/rpc/batch-transport'
import { isLoopbackUrl, postLoopback } from '../../../adapters/evm/rpc/post-loopback'
import { guardedFetch } from '../../../adapters/http'
import { DEFAULT_HEDGE_MS, type NodeFault, type NodeRanking, type RpcFetch } from '../../../adapters/json-rpc/failover'
import { NotANode } from '../../../adapters/json-rpc/network-errors'
import { NodeBehind } from '../../../adapters/json-rpc/node-behind'
import { isClientRejectedStatus, isPrunedResponse, isRateLimitError } from '../../../adapters/json-rpc/node-limits'
import { isRedirectStatus, NO_REDIRECT } from '../../../adapters/json-rpc/post-to-node'
import type { BlockTag, LaggingNode } from '../../../protocol/health/nodes-behind'
import { ssrfExemptionFor } from '../allowed-addresses'
import type { ReadableChain } from '../settings'
import { createBehindRule, FINAL_TOO_EARLY, isLocalChain, type JudgedNode, lacksUsedBlock } from './behind/behind-rule'
import { type JudgedChain, tagOfRequest } from './behind/node-blocks'
import { readResult } from './behind/node-results'
import { createNodeHealth, type NodeHealth } from './node-health'

/** Request statistics of one RPC node, as seen by this process. */
export interface NodeStats {
  chain: string
  host: string
  /** The number of requests in the last minute. */
  asked: number
  /** How many of those requests got no response or were rejected. */
  failed: number
  /** The node’s last fault within five minutes, as a phrase that follows its name. */
  problem: string | null
}

/** The `fetch` that all chain clients of a process share for RPC requests. */
export interface NodeFetch {
  /** Uses a node that is behind only if its chain has no better one. An old final block merely delays what the engine confirms with it. */
  fetch: RpcFetch
  /** For workflows’ reads, which take a tag’s block for the present. It never returns the block of a node that is behind. */
  fetchCurrent: RpcFetch
  /** Calls a node even if it is behind, or during its backoff. Used to show a node’s current status. */
  fetchIgnoringBackoff: typeof fetch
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
/** A shorter timeout does not count against a node, or one workflow with a tiny timeout could put it into backoff for all. */
const MIN_TIMEOUT_MS = 4_000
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
  health: NodeHealth
  /** Requests are serialized until `untilMs`. `last` is the most recently queued request. */
  queue: { untilMs: number; last: Promise<unknown> }
}

/**
 * Creates the `fetch` for RPC nodes. It ranks a chain’s nodes by their recent faults, backs off from a node that is down, and refuses the
 * responses of one that is behind. URLs entered in the app may reach only the public internet and the addresses in `allow` (SSRF protection).
 */
export function createNodeFetch(allow: readonly string[], options: NodeFetchOptions = {}): NodeFetch {
  const { dataDir, monotonicMs: nowMs = () => performance.now(), wallMs = () => Date.now() } = options
  const guarded = guardedFetch(ssrfExemptionFor(allow))
  let nodes = new Map<string, Node>()
  const othersOf = (node: Node) => [...nodes.values()].filter((other) => other !== node && other.chain === node.chain)
  const rule = createBehindRule({ dataDir, monotonicMs: nowMs, wallMs, othersOf })

  const healthOf = (url: string) => (nodes.get(keyOf('evm', url)) ?? nodes.get(keyOf('substrate', url)))?.health
  const ranking: NodeRanking = {
    order: (urls) => urls.toSorted((a, b) => (healthOf(a)?.rank() ?? 0) - (healthOf(b)?.rank() ?? 0)),
    hedgeAfterMs: (url) => healthOf(url)?.hedgeAfterMs() ?? DEFAULT_HEDGE_MS,
    isSlow: (url) => healthOf(url)?.isSlow() ?? false,
    report: (url, fault) => healthOf(url)?.report(fault),
  }
  /** Requests to a local chain are free, and it may be restarted at any time. */
  const withBackoff = (node: Node, init: RequestInit, request: () => Promise<Response>) =>
    isLocalChain(node.settings) ? request() : node.health.withBackoff(request, init.signal)

  function sendThrottled({ queue }: Node, send: () => Promise<Response>): Promise<Response> {
    if (nowMs() >= queue.untilMs) return send()
    const reply = queue.last.then(send, send)
    queue.last = reply
    return reply
  }

  /** Makes the client fail over from a node that is behind, if another one is up to date at all of `tags`. */
  async function preferOthers(node: Node, verdict: string, ...tags: BlockTag[]): Promise<void> {
    const available = othersOf(node).filter(({ health }) => !health.isFailing())
    const verdicts = await Promise.all(available.map((other) => Promise.all(tags.map((tag) => rule.recentVerdict(other, tag)))))
    const isGood = verdicts.some((ofNode) => ofNode.every((one) => one === null))
    // A block that is not final is worse than a wait, so a node that is merely too slow for its probe is preferred to it too.
    const mayBeGood = available.some(({ health }, at) => !health.isFailing() && verdicts[at]?.includes(undefined))
    if (isGood || (verdict === FINAL_TOO_EARLY && mayBeGood)) throw new NotANode(problemOf(verdict))
  }

  const createFetch =
    (use: 'any' | 'best' | 'current'): typeof fetch =>
    async (input, init) => {
      const { url, headers } = extractBasicAuth(input instanceof Request ? input.url : String(input), init?.headers)
      const node = nodes.get(keyOf(familyOfRequest(init?.body), url))
      // The URL belongs to no configured chain, so treat it as untrusted and apply the SSRF guard.
      if (!node) return guarded(url, { ...init, headers })
      const request = { ...init, headers }
      if (use === 'any') return send(node, url, request)
      const sendUnlessDown = () => withBackoff(node, request, () => send(node, url, request))
      const isJudged = !node.isOnlyNode || (use === 'current' && !isLocalChain(node.settings))
      const tag = isJudged ? tagOfRequest(init?.body) : undefined
      // A node whose head is behind answers every request with old data, whatever block the request names. A request for the head needs
      // no probe, because its own response is judged below.
      const headVerdict = node.isOnlyNode || tag === 'latest' ? null : await rule.recentVerdict(node, 'latest')
      if (headVerdict) {
        node.health.report({ problem: problemOf(headVerdict), kind: kindOf(headVerdict) })
        await preferOthers(node, headVerdict, 'latest', tag ?? 'latest')
      }
      if (!tag) return sendUnlessDown()
      const judge = rule.expectBlock(node, tag)
      const { result, copy } = await readResult(await sendUnlessDown(), node.chain)
      const verdict = result === undefined ? null : await judge(result)
      if (!verdict) return copy
      node.health.report({ problem: problemOf(verdict), kind: kindOf(verdict) })
      // A chain’s finality may really have become quicker, so such a block is used if no node has a more plausible one.
      if (use === 'current' && verdict !== FINAL_TOO_EARLY) throw new NodeBehind(verdict)
      await preferOthers(node, verdict, tag)
      return copy
    }

  /** Counts a request, and records whether the node served it. `findProblem` examines the response. */
  async function measure<Reply extends { status: number }>(
    { health, queue }: Node,
    request: () => Promise<Reply>,
    findProblem: (reply: Reply) => Promise<string | undefined> | string | undefined,
  ): Promise<Reply> {
    health.countRequest()
    const startMs = nowMs()
    try {
      const reply = await request()
      if (reply.status === 429) queue.untilMs = nowMs() + SERIALIZE_FOR_MS
      const problem = await findProblem(reply)
      if (problem) health.fail({ problem }, replayOf(reply, problem))
      else health.succeed(nowMs() - startMs)
      return reply
    } catch (error) {
      const isTimeout = error instanceof Error && /^(?:Timeout|Abort)Error$/.test(error.name)
      const fault: NodeFault = isTimeout ? { problem: 'timed out', kind: 'slow' } : { problem: 'did not respond' }
      const isShortTimeout = isTimeout && nowMs() - startMs < MIN_TIMEOUT_MS
      if (!isShortTimeout) health.fail(fault, () => Promise.reject(isTimeout ? new NotANode('timed out', { isTimeout }) : error))
      throw error
    }
  }

  const send = (node: Node, url: string, init: RequestInit): Promise<Response> =>
    measure(
      node,
      () => sendThrottled(node, () => (node.isTyped ? guarded : fetch)(url, init)),
      async (reply) => {
        const refusal = problemOfStatus(reply)
        if (refusal) return (await isPrunedResponse(reply)) ? undefined : refusal
        return isBasicRequest(init.body) && !node.isOnlyNode ? diagnoseResponse(reply.clone(), node.chain) : undefined
      },
    )

  const postWithFailover = postWithFetch(createFetch('best'))
  const post: PostJson = async (url, body, timeoutMs) => {
    const node = isLoopbackUrl(url) ? nodes.get(keyOf('evm', url)) : undefined
    // A URL that was entered in the app needs the SSRF guard, and one of several nodes must be compared with the others.
    if (!node?.isOnlyNode || node.isTyped || nowMs() < node.queue.untilMs) return postWithFailover(url, body, timeoutMs)
    return measure(node, () => postLoopback(url, body, timeoutMs), problemOfStatus)
  }

  return {
    post,
    registerChains(chains) {
      const before = nodes
      nodes = new Map(
        chains.flatMap(({ id, rpcUrls, typedUrls = [], ...settings }) =>
          rpcUrls.map((url): [string, Node] => {
            const key = keyOf(familyOf(id), url)
            const { health, queue } = before.get(key) ?? { health: createNodeHealth(nowMs), queue: { untilMs: 0, last: Promise.resolve() } }
            const config = { chain: id, host: new URL(url).host, isTyped: typedUrls.includes(url), isOnlyNode: rpcUrls.length === 1 }
            const connect: Node['connect'] =
              (timeoutMs = CHECK_TIMEOUT_MS) =>
              async (method, ...params) => {
                const { url: address, headers } = extractBasicAuth(url, { 'content-type': 'application/json' })
                const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
                const init: RequestInit = { method: 'POST', headers, body, signal: AbortSignal.timeout(timeoutMs), redirect: NO_REDIRECT }
                const { result } = await readResult(await withBackoff(node, init, () => send(node, address, init)), id)
                if (result === undefined) throw new Error(`The node gave no result for ${method}.`)
                return result
              }
            const node: Node = {
              health,
              queue,
              ...config,
              settings: { id, ...settings },
              connect,
              report: (problem) => health.report({ problem }),
            }
            return [key, node]
          }),
        ),
      )
    },
    figures: () => [...nodes.values()].map(({ chain, host, health }) => ({ chain, host, ...health.figures() })),
    fetch: Object.assign(createFetch('best'), { ranking }),
    fetchCurrent: Object.assign(createFetch('current'), { ranking }),
    fetchIgnoringBackoff: createFetch('any'),
    async findBehind(chain, tag) {
      const behind: LaggingNode[] = []
      for (const [index, node] of [...nodes.values()].filter((one) => one.chain === chain).entries()) {
        const reason = await rule.check(node, tag)
        if (reason === null || reason === FINAL_TOO_EARLY) return []
        if (reason) behind.push({ position: index + 1, host: node.host, reason })
      }
      return behind.length > 0 ? behind : undefined
    },
  }
}

const problemOf = (verdict: string): string => (verdict === FINAL_TOO_EARLY ? verdict : 'is behind')
/** The backends of a healthy provider differ by a block or two, so one of them is often below a block that was already used. */
const kindOf = (verdict: string): NodeFault['kind'] => (lacksUsedBlock(verdict) ? 'minor' : undefined)

const problemOfStatus = ({ status }: { status: number }): string | undefined =>
  isRedirectStatus(status) || isClientRejectedStatus(status) || status >= 500 ? `responded with HTTP status ${status}` : undefined

/** Returns a function that repeats a failure without a request. A rate limit keeps its Retry-After. */
function replayOf({ status, headers }: { status: number; headers?: Headers }, problem: string): () => Promise<Response> {
  return async () =>
    problemOfStatus({ status }) ? new Response(null, { status, headers: headers ?? {} }) : Promise.reject(new NotANode(problem))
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
async function diagnoseResponse(reply: Response, chain: string): Promise<string | undefined> {
  const json: unknown = await reply.json().catch(() => null)
  const { result, error } = rpcResponseSchema.safeParse(json).data ?? {}
  if (error && isRateLimitError(error)) return 'reported a rate limit'
  if (result && typeof result === 'object') return undefined
  return `eip155:${Number(result)}` === chain ? undefined : 'gave no valid response for this chain'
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
