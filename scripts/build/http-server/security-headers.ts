import { randomBytes } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { contentPolicy, type ScriptHashes } from './content-policy'

/**
 * Sets the security and caching headers of a response, whichever handler goes on to write it.
 * @param page the request's path, without the base path
 */
export function setSecurityHeaders(request: IncomingMessage, response: ServerResponse, page: string, scriptHashes: ScriptHashes): void {
  const isStatic = page.startsWith('/_next/static/')
  // Static files get a policy too, because a web worker obeys the policy that its script was served with.
  const policy = contentPolicy(isStatic ? [] : [`'nonce-${randomBytes(16).toString('base64')}'`, ...scriptHashes(page)])
  // Next.js reads the nonce for a dynamically rendered page from this request header.
  request.headers['content-security-policy'] = policy
  response.setHeader('content-security-policy', policy)
  response.setHeader('x-frame-options', 'DENY')
  response.setHeader('x-content-type-options', 'nosniff')
  // With `no-referrer`, browsers would send `Origin: null` with the app's own forms.
  response.setHeader('referrer-policy', 'same-origin')
  // Browsers log a warning when this header arrives without TLS.
  if (request.headers['x-forwarded-proto'] === 'https') response.setHeader('cross-origin-opener-policy', 'same-origin')
  if (!isStatic) preventCaching(response)
}

/** Sets Cache-Control just before the headers are sent. If it were set earlier, Next.js would drop a stream's own `no-transform`. */
function preventCaching(response: ServerResponse): void {
  const { writeHead } = response
  response.writeHead = (...args: unknown[]) => {
    if (!String(response.getHeader('cache-control')).includes('no-store'))
      response.setHeader('cache-control', process.env.PHAT_ACCESS_TOKEN ? 'no-store' : 'private, no-cache')
    return Reflect.apply(writeHead, response, args)
  }
}
