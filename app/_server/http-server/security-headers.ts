import { randomBytes } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { contentPolicy, type ScriptHashes } from './content-policy'

/** next.config.ts serves every such path from the prerendered page `/status`, which contains no data. */
const STATUS_PAGE = /^\/status\/[^/]+$/
const STATUS_PAGE_CACHING = 'public, max-age=10, must-revalidate'

/**
 * Sets the security and caching headers of a response, whichever handler goes on to write it.
 * @param page the request's path, without the base path
 */
export function setSecurityHeaders(request: IncomingMessage, response: ServerResponse, page: string, scriptHashes: ScriptHashes): void {
  const isStatic = page.startsWith('/_next/static/')
  // Static files get a policy too, because a web worker obeys the policy that its script was served with.
  const policy = contentPolicy(isStatic ? [] : inlineSourcesOf(page, scriptHashes))
  // Next.js reads the nonce for a dynamically rendered page from this request header.
  request.headers['content-security-policy'] = policy
  response.setHeader('content-security-policy', policy)
  response.setHeader('x-frame-options', 'DENY')
  response.setHeader('x-content-type-options', 'nosniff')
  // With `no-referrer`, browsers would send `Origin: null` with the app's own forms.
  response.setHeader('referrer-policy', 'same-origin')
  // Browsers log a warning when this header arrives without TLS.
  if (request.headers['x-forwarded-proto'] === 'https') response.setHeader('cross-origin-opener-policy', 'same-origin')
  if (!isStatic) setCaching(request, response, page)
}

/** A page that shared caches may store gets no nonce, because all its visitors would share it. */
const inlineSourcesOf = (page: string, scriptHashes: ScriptHashes): string[] =>
  STATUS_PAGE.test(page) ? scriptHashes('/status') : [`'nonce-${randomBytes(16).toString('base64')}'`, ...scriptHashes(page)]

/**
 * Keeps every response out of shared caches, except those of a published status page. It sets Cache-Control just before the headers are
 * sent. If it were set earlier, Next.js would drop a stream's own `no-transform`.
 */
function setCaching(request: IncomingMessage, response: ServerResponse, page: string): void {
  // With the header `rsc`, Next.js responds with another format under the same URL, and some caches ignore `Vary`.
  const isStatusPage = STATUS_PAGE.test(page) && request.headers.rsc === undefined
  const { writeHead } = response
  response.writeHead = (...args: unknown[]) => {
    const given = String(response.getHeader('cache-control'))
    const isKept = given.includes('no-store') || (page.startsWith('/api/v1/status/') && given.startsWith('public'))
    if (isStatusPage && (args[0] === 200 || args[0] === 304)) response.setHeader('cache-control', STATUS_PAGE_CACHING)
    else if (!isKept) response.setHeader('cache-control', process.env.PHAT_ACCESS_TOKEN ? 'no-store' : 'private, no-cache')
    return Reflect.apply(writeHead, response, args)
  }
}
