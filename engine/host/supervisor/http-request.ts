import http from 'node:http'
import { listenError } from './ports'
import { PING_TIMEOUT_MS } from './watchdog'

/**
 * Sends a GET request, or a POST request if there is `json`. Loopback requests avoid `fetch`, whose first call loads a second HTTP client
 * that the supervisor would keep in memory. So do those to its own services at any address (`isOwn`), which must not use an outgoing proxy.
 */
export async function httpRequest(
  url: string,
  { json, timeoutMs, isOwn = false }: { json?: string; timeoutMs: number; isOwn?: boolean },
): Promise<{ status: number; body: Buffer }> {
  const post = json === undefined ? {} : { method: 'POST', headers: { 'content-type': 'application/json' } }
  const options = { ...post, signal: AbortSignal.timeout(timeoutMs) }
  if (!isOwn && !/^http:\/\/127(\.\d+){3}:/.test(url)) {
    const response = await fetch(url, { ...options, body: json ?? null })
    return { status: response.status, body: Buffer.from(await response.arrayBuffer()) }
  }
  const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
    http.request(url, options, resolve).on('error', reject).end(json)
  })
  return { status: response.statusCode ?? 0, body: Buffer.concat(await response.toArray()) }
}

/** Pings reuse their connection, because an overloaded server still serves its open connections while new ones wait in its backlog. */
const pingAgent = new http.Agent({ keepAlive: true })

/**
 * The liveness probe of an HTTP server on this machine, which resolves on any response unless it `needsOk`. It also resolves while the
 * machine has lost the server's address, as a laptop does in another network, because a restarted server could not listen there.
 */
export async function pingHttp(url: string, { needsOk = false } = {}): Promise<void> {
  const host = new URL(url).hostname.replace(/^\[|\]$/g, '')
  if (host !== '127.0.0.1' && (await listenError(0, host)) !== undefined) return
  const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
    http.get(url, { agent: pingAgent, signal: AbortSignal.timeout(PING_TIMEOUT_MS) }, resolve).on('error', reject)
  })
  await response.toArray()
  if (needsOk && response.statusCode !== 200) throw new Error(`${url} responded with status ${response.statusCode}.`)
}
