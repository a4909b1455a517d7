import { type Dispatcher, errors } from 'undici'
import { Fault } from '../../../bricks/kit'
import { certificateFault } from '../../../bricks/kit/access/certificate-fault'
import { foreignRedirect, matchesHost } from '../../../bricks/kit/access/redirect-hosts'
import { REDIRECT_STATUSES, redirectTarget, unfollowedRedirect } from '../../../bricks/kit/http/redirect'
import { explainWebSocket } from '../../../bricks/kit/http/web-socket'
import { tryParseUrl, type Url } from '../../../bricks/kit/standards/url/url'
import type { WallClock } from '../../interfaces/clock'
import type { HttpReply, HttpRequest } from '../../interfaces/http'
import { timedOut } from '../../protocol/observe/timed-out'
import { certificateAlertOf } from './client-certificate'
import { readableCodings, readBody } from './read-body'
import { type SentRequest, sendRequest } from './send-request'

interface ExchangeOptions {
  agent: Dispatcher
  clock: WallClock
  maxRedirects: number
}

/** The body of a redirect is read up to this size, so that its connection can be used again. */
const MAX_REDIRECT_BYTES = 65_536

/** The state that an exchange shares with its deadline. */
interface Progress {
  sent?: SentRequest
  isTimedOut: boolean
}

/** Performs one HTTP request and follows its redirects, all under one deadline. A complete response is returned whatever its status. */
export async function exchange(request: HttpRequest, options: ExchangeOptions): Promise<HttpReply> {
  const progress: Progress = { isTimedOut: false }
  const expire = () => {
    progress.isTimedOut = true
    progress.sent?.abort()
  }
  // After a stall, timers fire before sockets are read. `setImmediate` lets a response that has already arrived be read first, so that a
  // source is not blamed for this thread’s delay.
  const timer = setTimeout(() => setImmediate(expire), request.timeoutMs)
  try {
    return await followRedirects(request, options, progress)
  } catch (error) {
    throw toFault(error, request, progress.isTimedOut)
  } finally {
    clearTimeout(timer)
    // Aborting releases the socket of a response whose body was not read to the end.
    progress.sent?.abort()
  }
}

async function followRedirects(
  request: HttpRequest,
  { agent, clock, maxRedirects }: ExchangeOptions,
  progress: Progress,
): Promise<HttpReply> {
  let url = checkUrl(request.url)
  let { method } = request
  let body = request.bodyEncoding && request.body !== undefined ? Buffer.from(request.body, request.bodyEncoding) : request.body
  const accepted = request.headers['accept-encoding']
  const codings = accepted === undefined ? 'gzip' : readableCodings(accepted)
  for (let hops = 0; ; hops++) {
    const sent = sendRequest(agent, {
      origin: url.origin,
      path: url.pathname + url.search,
      method,
      headers: { 'user-agent': 'phat-bricks', ...request.headers, 'accept-encoding': codings },
      body: body ?? null,
    })
    progress.sent = sent
    const { status, headers } = await sent.head()
    const next = request.statusOnly
      ? request.repeatOnRedirect && repeatTarget(status, headers.location, url)
      : redirectOf(status, headers.location, url, request.redirectHosts)
    if (!next) {
      const { text, bytes } = await readBody(sent.body, headers, request, method === 'HEAD').catch((error) => {
        if (progress.isTimedOut) throw error
        if (request.statusOnly) return { text: '', bytes: Buffer.alloc(0) }
        throw error instanceof Fault || isMalformed(error) ? error : truncated(url.host, error)
      })
      const original =
        request.bytesOnly || (request.keepBytes && !bytes.equals(Buffer.from(text))) ? { bytes: bytes.toString('base64') } : {}
      return { status, headers, body: text, ...original, receivedAtMs: clock.nowMs() }
    }
    if (hops >= maxRedirects) throw redirectFault(`${url.host} redirects more than ${maxRedirects} times.`)
    if (!(Number(headers['content-length']) > MAX_REDIRECT_BYTES))
      await sent.body(MAX_REDIRECT_BYTES).catch((error) => {
        if (progress.isTimedOut) throw error
      })
    sent.abort()
    if (status <= 303 && method !== 'GET' && method !== 'HEAD') {
      // If the endpoint has moved, a GET without the body would be a different request, and its reply would pass for the reply to this one.
      if (hasMoved(status, url, next)) throw unfollowedRedirect(url.host, method, status, next)
      method = 'GET'
      body = undefined
    }
    if (next.host !== url.host) {
      if (method !== 'GET' && method !== 'HEAD') throw unfollowedRedirect(url.host, method, status, next)
      // The caller follows this redirect with a new request, because only it knows which parts of this one are secret.
      return { status, headers: { location: next.href }, body: '', receivedAtMs: clock.nowMs() }
    }
    url = next
  }
}

function checkUrl(text: string): Url {
  const url = tryParseUrl(text)
  if (!url)
    throw new Fault('http_scheme', `“${text.slice(0, 100)}” is not a URL.`, {
      remedy: 'Use a full URL such as https://api.example.com.',
    })
  if (url.protocol !== 'http:' && url.protocol !== 'https:')
    throw new Fault('http_scheme', `${url.protocol} is not allowed.`, { remedy: explainWebSocket(text) ?? 'Use https.' })
  if (url.username !== '' || url.password !== '')
    throw new Fault('http_credentials', `The URL of ${url.host} contains a user name or password.`, { remedy: 'Remove them from the URL.' })
  return url
}

/**
 * Returns the target of a redirect, or undefined if the response is not one. A redirect to another host is rejected unless the owner has
 * signed for it in `approved`.
 */
function redirectOf(status: number, location: string | undefined, from: Url, approved: readonly string[] = []): Url | undefined {
  if (!REDIRECT_STATUSES.includes(status) || location === undefined) return undefined
  const target = tryParseUrl(location, from)
  if (!target) throw redirectFault(`${from.host} redirects to an invalid URL.`)
  const to = checkUrl(target.href)
  if (from.protocol === 'https:' && to.protocol === 'http:') throw redirectFault(`${from.host} redirects from https to http.`)
  if (approved.some((pattern) => matchesHost(pattern, to.host))) return to
  if (from.hostname === 'localhost' && to.hostname.endsWith('.localhost'))
    throw new Fault('http_redirect', `${from.host} redirects to ${to.host}, which this workflow may not reach.`, {
      remedy: 'Write 127.0.0.1 instead of localhost, here and in PHAT_ALLOW_HOSTS. An IPFS node redirects only requests for localhost.',
    })
  if (to.host !== from.host) throw foreignRedirect(from.host, to.host)
  return to
}

/**
 * Whether a redirect of a POST says that the endpoint has moved, rather than where to GET its result. Servers use 302 for both, so it only
 * counts as a move if it leads to the same path.
 */
function hasMoved(status: number, from: Url, to: Url): boolean {
  const pathOf = ({ pathname, search }: Url) => `${pathname.replace(/\/$/, '')}${search}`
  return status === 301 || (status === 302 && pathOf(from) === pathOf(to))
}

/** Returns the target of a 307 or 308 at which a request with side effects may be repeated, credentials included: on the same host only. */
function repeatTarget(status: number, location: string | undefined, from: Url): Url | undefined {
  const to = status === 307 || status === 308 ? redirectTarget(location, from.href) : undefined
  return to?.host === from.host && (to.protocol === from.protocol || to.protocol === 'https:') ? checkUrl(to.href) : undefined
}

const isMalformed = (error: unknown): error is Error =>
  error instanceof errors.HTTPParserError || error instanceof errors.ResponseContentLengthMismatchError

const truncated = (host: string, cause: unknown): Fault =>
  new Fault('http_truncated', `${host} closed the connection in the middle of its response.`, {
    remedy: 'This may be temporary. If it persists, use another source.',
    retry: true,
    cause,
  })

const redirectFault = (message: string): Fault => new Fault('http_redirect', message, { remedy: 'Use the redirect’s target URL directly.' })

function toFault(error: unknown, { url, timeoutMs, certificate, detectMutualTls }: HttpRequest, isTimedOut: boolean): Fault {
  for (let cause: unknown = error; cause instanceof Error; cause = cause.cause) if (cause instanceof Fault) return cause
  const host = tryParseUrl(url)?.host ?? url
  if (isTimedOut) return timedOut(host, timeoutMs, error)
  if (error instanceof errors.HeadersOverflowError)
    return new Fault('http_too_large', `${host} sent more than 16 KB of headers.`, { remedy: 'Use another source.', cause: error })
  if (isMalformed(error))
    return new Fault('http_encoding', `${host} sent an invalid HTTP response: ${error.message}.`, {
      remedy: 'Check the port and whether it requires https, or use another source.',
      cause: error,
    })
  // undici rejected the request before sending it, so a retry would fail in the same way.
  if (error instanceof errors.InvalidArgumentError)
    return new Fault('bad_input', `The request to ${host} cannot be sent: ${error.message}.`, {
      remedy: 'Check its headers: a secret’s value may contain a line break.',
      cause: error,
    })
  const reason = error instanceof Error ? error.message : String(error)
  const alert = certificateAlertOf(reason)
  if (alert && detectMutualTls) return certificateFault(host, certificate !== undefined, `TLS alert: ${alert}`)
  // Some servers refuse a certificate by closing the connection without an alert.
  const mayNeedCertificate = alert || (/^https:/i.test(url) && /other side closed|ECONNRESET|EPIPE|before secure TLS/.test(reason))
  const hint = mayNeedCertificate && detectMutualTls ? ` It may require ${certificate ? 'another' : 'a'} “Client certificate”.` : ''
  return new Fault('http_unreachable', `${host} cannot be reached: ${reason}.${hint}`, {
    remedy: mayNeedCertificate
      ? 'If the server requires mutual TLS, set a valid “Client certificate” in the brick’s newest version. Otherwise, the source or the network is down.'
      : 'Check the host name. If it is right, the source or the network is down.',
    retry: true,
    cause: error,
  })
}
