import { randomBytes } from 'node:crypto'
import { contentPolicy } from './content-policy.mjs'

/**
 * Gives a reply its security headers, whoever answers it.
 * @param {import('node:http').IncomingMessage} request @param {import('node:http').ServerResponse} response
 * @param {string} page the path within the app @param {(page: string) => string[]} hashesOf
 */
export function setHeaders(request, response, page, hashesOf) {
  const isStatic = page.startsWith('/_next/static/')
  // A worker obeys the policy that its script came with, so code has one too.
  const policy = contentPolicy(isStatic ? [] : [`'nonce-${randomBytes(16).toString('base64')}'`, ...hashesOf(page)])
  // Where Next.js looks for the nonce of a page that it makes now.
  request.headers['content-security-policy'] = policy
  response.setHeader('content-security-policy', policy)
  response.setHeader('x-frame-options', 'DENY')
  response.setHeader('x-content-type-options', 'nosniff')
  // With `no-referrer` a browser would name no origin for the app’s own forms.
  response.setHeader('referrer-policy', 'same-origin')
  // Browsers complain of it without TLS.
  if (request.headers['x-forwarded-proto'] === 'https') response.setHeader('cross-origin-opener-policy', 'same-origin')
  if (!isStatic) keepFromCaches(response)
}

/** At the last moment: a header set before would displace the `no-transform` of a stream. @param {import('node:http').ServerResponse} response */
function keepFromCaches(response) {
  const { writeHead } = response
  response.writeHead = (...given) => {
    if (!String(response.getHeader('cache-control')).includes('no-store'))
      response.setHeader('cache-control', process.env.PHAT_ACCESS_TOKEN ? 'no-store' : 'private, no-cache')
    return writeHead.apply(response, given)
  }
}
