import { Fault } from '../../../../bricks/kit/fault'
import { NotANode } from '../../json-rpc/network-errors'
import { hostOf } from '../../json-rpc/node-urls'

/** Requests the chain id of the node at `url`. @throws {NotANode} when the response is no chain id. Errors of `fetch` are passed on. */
export async function chainIdAt(url: string, { fetch = globalThis.fetch, signal }: RequestOptions = {}): Promise<number> {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_chainId', params: [] })
  const reply = await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body, signal: signal ?? null })
  const text = await reply.text()
  const response = parse(text)
  if (typeof response?.result === 'string' && /^0x[0-9a-f]+$/i.test(response.result)) return Number(response.result)
  const refusal = response?.error?.message
  if (typeof refusal === 'string') {
    const quoted = refusal.slice(0, 200)
    // The text is the node’s own error.
    throw new NotANode(`does not return its chain id: ${quoted}`, { isTimeout: /(?:timed out|HTTP status 504)$/.test(quoted) })
  }
  if (!reply.ok) throw new NotANode(`responded with HTTP status ${reply.status}, not as an RPC node`, { httpStatus: reply.status })
  if (text.trim() === '') throw new NotANode('responded with an empty body, not as an RPC node')
  throw new NotANode(`responded with ${/^\s*</.test(text) ? 'a web page' : 'something else'}, not as an RPC node`)
}

interface RequestOptions {
  fetch?: typeof globalThis.fetch | undefined
  signal?: AbortSignal | null | undefined
}

function parse(text: string): { result?: unknown; error?: { message?: unknown } } | null {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

/** Runs `send`, a request to one node. `getSignal` limits the time for verifying the node first. */
type VerifiedSend = <Reply>(send: () => Promise<Reply>, getSignal: () => RequestOptions['signal']) => Promise<Reply>

/**
 * Wraps the requests to one node so that its chain id is verified before the first one. Otherwise data from the wrong chain could be stored
 * and signed as this chain’s. The check is repeated after a network error, because a different node may have started at that URL.
 * @throws {Fault} `chain_id_mismatch`.
 */
export function verifyingChainId(chain: { name: string; number: number }, url: string, fetch: typeof globalThis.fetch): VerifiedSend {
  let isVerified = false
  return async (send, getSignal) => {
    if (!isVerified) {
      const found = await chainIdAt(url, { fetch, signal: getSignal() })
      if (found !== chain.number) throw chainIdMismatchFault(chain.name, url, found, chain.number)
      isVerified = true
    }
    try {
      return await send()
    } catch (error) {
      isVerified = false
      throw error
    }
  }
}

/** Builds the `chain_id_mismatch` Fault for a node that serves a different chain than the configured one. */
export const chainIdMismatchFault = (name: string, url: string, found: number, expected: number | string) =>
  new Fault('chain_id_mismatch', `${name}: the node at ${hostOf(url)} serves chain ${found} instead of ${expected}.`, {
    remedy: `Set the RPC URL of a node of chain ${expected}, and start again.`,
    retry: true,
  })
