import { NotANode } from './network-errors'

/**
 * The `redirect` mode of a request that must follow no redirect. Never use `error`: with it, Node.js’s `fetch` forgets the request’s signal
 * at a garbage collection after the headers, and then waits without limit for a body that drips.
 */
export const NO_REDIRECT = 'manual'

export const isRedirectStatus = (status: number): boolean => status >= 300 && status < 400

/** Posts a JSON-RPC request. `signal` also limits the reading of the body. @throws {NotANode} for a redirect. */
export async function postToNode(url: string, request: unknown, signal: AbortSignal, fetch: typeof globalThis.fetch): Promise<Response> {
  const headers = { 'content-type': 'application/json' }
  const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(request), redirect: NO_REDIRECT, signal })
  if (!isRedirectStatus(response.status)) return response
  await response.body?.cancel()
  throw new NotANode(`responded with HTTP status ${response.status}`)
}
