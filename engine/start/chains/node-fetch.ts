import * as z from 'zod'
import { limitsRequests, turnsAway } from '../../adapters/evm/node-limits'
import { guardedFetch } from '../../adapters/http'
import { letThrough } from '../allowed-addresses'
import type { ReadableChain } from '../settings'

/** How one node has answered this process. */
export interface NodeFigures {
  chain: string
  host: string
  /** Requests of the last minute. */
  asked: number
  /** Those of them that it did not answer, or turned away. */
  failed: number
  /** What came of the last request that it did not answer, while none was answered since. */
  problem: string | null
}

/** Asks nodes of chains for all who need them. */
export interface NodeFetch {
  fetch: typeof fetch
  /** Asks a node that is passed over too, to show how it stands. */
  fetchAnyway: typeof fetch
  /** Says which addresses belong to which chain, and which of them were typed on a page. */
  know(chains: readonly ReadableChain[]): void
  figures(): NodeFigures[]
}

const minuteMs = 60_000
/** So long a node that failed is passed over while its chain has another: longer where finding out costs a wait, or gives old answers. */
const restMs = { short: 10_000, long: 5 * minuteMs }
/** So long a node that was asked too much gets one request at a time: some count those under way, and would refuse every attempt. */
const inLineMs = 10 * minuteMs

interface Node {
  chain: string
  host: string
  isTyped: boolean
  isAlone: boolean
  asked: number[]
  failed: number[]
  problem: string | null
  restsUntilMs: number
  /** Until when it gets one request at a time, and the last that waits for its turn. */
  line: { untilMs: number; last: Promise<unknown> }
}

/**
 * Counts what nodes are asked, passes over one that has just failed while others of its chain may answer, and keeps addresses that were typed on a
 * page to the public internet.
 */
export function createNodeFetch(allow: readonly string[], nowMs: () => number = () => performance.now()): NodeFetch {
  const guarded = guardedFetch(letThrough(allow))
  let nodes = new Map<string, Node>()
  const recent = (times: number[]): number[] => times.filter((atMs) => nowMs() - atMs < minuteMs)

  const note = (times: number[]) => {
    const atMs = nowMs()
    times.push(atMs)
    while (atMs - (times[0] ?? atMs) >= minuteMs) times.shift()
  }
  const rests = ({ restsUntilMs }: Node) => nowMs() < restsUntilMs
  const isPassedOver = (node: Node) => rests(node) && [...nodes.values()].some((other) => other.chain === node.chain && !rests(other))

  function inTurn({ line }: Node, ask: () => Promise<Response>): Promise<Response> {
    if (nowMs() >= line.untilMs) return ask()
    const reply = line.last.then(ask, ask)
    line.last = reply
    return reply
  }

  const asking =
    (mayPass: boolean): typeof fetch =>
    async (input, init) => {
      const { url, headers } = apart(input instanceof Request ? input.url : String(input), init?.headers)
      const node = nodes.get(keyOf(url))
      // One that nobody named is of no setting: the stricter rule holds.
      if (!node) return guarded(url, { ...init, headers })
      if (mayPass && isPassedOver(node)) throw new Error(`${node.host} has just failed, and another node is asked.`)
      note(node.asked)
      const fail = (problem: string, forMs = restMs.short) => {
        note(node.failed)
        Object.assign(node, { problem, restsUntilMs: nowMs() + forMs })
      }
      try {
        const reply = await inTurn(node, () => (node.isTyped ? guarded : fetch)(url, { ...init, headers }))
        if (reply.status === 429) node.line.untilMs = nowMs() + inLineMs
        const said = node.isAlone || !isPlain(init?.body) ? undefined : await judge(reply.clone(), node.chain)
        if (turnsAway(reply.status) || reply.status >= 500) fail(`HTTP status ${reply.status}`)
        else if (said && said !== 'old') fail(said)
        else Object.assign(node, { problem: null, restsUntilMs: said === 'old' ? nowMs() + restMs.long : 0 })
        return reply
      } catch (error) {
        if (init?.signal?.aborted) fail('no answer in time', restMs.long)
        else fail('no answer')
        throw error
      }
    }

  return {
    know(chains) {
      const before = nodes
      nodes = new Map(
        chains.flatMap(({ id, rpcUrls, typedUrls = [] }) =>
          rpcUrls.map((url): [string, Node] => {
            const known = before.get(keyOf(url)) ?? {
              asked: [],
              failed: [],
              problem: null,
              restsUntilMs: 0,
              line: { untilMs: 0, last: Promise.resolve() },
            }
            const place = { chain: id, host: new URL(url).host, isTyped: typedUrls.includes(url), isAlone: rpcUrls.length === 1 }
            return [keyOf(url), { ...known, ...place }]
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
    fetch: asking(true),
    fetchAnyway: asking(false),
  }
}

/** What every node of a chain can answer. */
const isPlain = (body: unknown): boolean =>
  typeof body === 'string' && body.startsWith('{') && /"eth_chainId"|"eth_getBlockByNumber","params":\["latest"/.test(body)

const answerSchema = z.object({
  result: z.union([z.string(), z.object({ timestamp: z.coerce.number() })]).nullish(),
  error: z.object({ code: z.number(), message: z.string() }).nullish(),
})

/** What is wrong with the answer to a plain question, whatever its status. `old`: a node that has fallen behind answers everything. */
async function judge(reply: Response, chain: string): Promise<'too many requests' | 'no answer of this chain' | 'old' | undefined> {
  const answer: unknown = await reply.json().catch(() => null)
  const { result, error } = answerSchema.safeParse(answer).data ?? {}
  if (error && limitsRequests(error)) return 'too many requests'
  if (result && typeof result === 'object') return Date.now() - result.timestamp * 1_000 > minuteMs ? 'old' : undefined
  return `eip155:${Number(result)}` === chain ? undefined : 'no answer of this chain'
}

/** What stands before the @ of an address travels as a header. */
function apart(address: string, given: HeadersInit | undefined): { url: string; headers: Headers } {
  const url = new URL(address)
  const headers = new Headers(given)
  if (url.username === '') return { url: address, headers }
  const name = `${decodeURIComponent(url.username)}:${decodeURIComponent(url.password)}`
  headers.set('authorization', `Basic ${Buffer.from(name).toString('base64')}`)
  url.username = ''
  url.password = ''
  return { url: url.href, headers }
}

/** An address by what tells it from others. */
function keyOf(address: string): string {
  const { protocol, host, pathname, search } = new URL(address)
  return `${protocol}//${host}${pathname}${search}`
}
