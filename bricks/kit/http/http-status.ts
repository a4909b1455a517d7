import { Fault } from '../fault'
import type { HttpReply } from '../host'
import { storeError } from '../messages/store-error'
import { parseUrl } from '../standards/url/url'
import { hasEnded, sunsetMs } from './sunset'

/**
 * Classifies a failed request. `retryable`: the failure is transient. `dead`: the source will keep rejecting this worker until someone
 * intervenes. `invalid`: the source is healthy, but the request or the response is wrong.
 */
export type SourceState = 'retryable' | 'dead' | 'invalid'

interface StatusError {
  code: string
  state: SourceState
  remedy: string
}

const unauthorised: StatusError = {
  code: 'http_unauthorised',
  state: 'dead',
  remedy: 'The source requires an API key, or blocks this network. Check the authentication and headers, or use another source.',
}
const notFound: StatusError = { code: 'http_not_found', state: 'dead', remedy: 'Check the URL’s path: the source did not find it.' }
const serviceEnded: StatusError = {
  code: 'http_service_ended',
  state: 'dead',
  remedy: 'The service has shut down permanently, so retrying does not help. Use its successor or another source.',
}
const serverError: StatusError = {
  code: 'http_server',
  state: 'retryable',
  remedy: 'The source has a server error, which may be temporary. Add a second source as a fallback.',
}

const STATUS_ERRORS: Readonly<Record<number, StatusError>> = {
  401: unauthorised,
  402: { code: 'http_payment', state: 'dead', remedy: 'The source requires payment. Use another source or plan.' },
  403: unauthorised,
  404: notFound,
  407: unauthorised,
  408: serverError,
  // Only the remedy says that the service has ended. The code and the message must stay those of a 404, because workflows can read them and
  // old evidence depends on both.
  410: { ...notFound, remedy: serviceEnded.remedy },
  418: {
    code: 'http_banned',
    state: 'dead',
    remedy: 'The source has banned this IP address for exceeding its rate limit. Remove the source until the ban ends, and run less often.',
  },
  425: serverError,
  429: {
    code: 'http_rate_limited',
    state: 'retryable',
    remedy: 'The source’s rate limit was exceeded. Run less often, use fewer workers, or add an API key.',
  },
  451: {
    code: 'http_blocked_region',
    state: 'dead',
    remedy: 'The source does not serve this region. Remove it, or use another source.',
  },
}

const otherStatus: StatusError = { code: 'http_status', state: 'invalid', remedy: 'Check the URL, its method and headers.' }

const statusErrorOf = (status: number): StatusError => STATUS_ERRORS[status] ?? (status >= 500 ? serverError : otherStatus)

/** The state for each fault code, including failures that occur before a status is received or despite a 2xx status. */
const STATE_BY_CODE: Readonly<Record<string, SourceState>> = {
  ...Object.fromEntries([...Object.values(STATUS_ERRORS), serverError, otherStatus, serviceEnded].map(({ code, state }) => [code, state])),
  http_timeout: 'retryable',
  http_unreachable: 'retryable',
  http_truncated: 'retryable',
  http_rate_limited_locally: 'retryable',
  http_refused_address: 'dead',
  http_redirect: 'dead',
  http_client_certificate: 'dead',
  oauth_refused: 'dead',
  oauth_failed: 'retryable',
  http_scheme: 'invalid',
  http_credentials: 'invalid',
  http_too_large: 'invalid',
  http_encoding: 'invalid',
  http_error_body: 'invalid',
  not_json: 'invalid',
  too_deep: 'invalid',
}

/** Classifies the fault code of a failed request. Returns undefined for a code that is not about a request. */
export const sourceState = (code: string): SourceState | undefined => (Object.hasOwn(STATE_BY_CODE, code) ? STATE_BY_CODE[code] : undefined)

/** Returns the Fault for a response’s status, or undefined for 2xx. Statuses that need different remedies have different codes. */
export function refuseStatus(url: string, reply: HttpReply): Fault | undefined {
  const { status } = reply
  if (status >= 200 && status < 300) return undefined
  const { code, state, remedy } = hasEnded(reply) ? serviceEnded : statusErrorOf(status)
  const store = storeError(reply.body)
  const detail = store?.detail ?? (reply.body.trim().startsWith('<') ? '' : reply.body.trim().replace(/\s+/g, ' ').slice(0, 120))
  return new Fault(code, `${parseUrl(url).host} ${describeSunset(reply)}answered ${status}${detail ? `: “${detail}”` : ''}.`, {
    remedy: code === serviceEnded.code ? remedy : (store?.remedy ?? remedy),
    retry: state === 'retryable',
  })
}

function describeSunset(reply: HttpReply): string {
  const atMs = sunsetMs(reply)
  if (Number.isNaN(atMs)) return ''
  return `${hasEnded(reply) ? 'ended' : 'will end'} this service on ${new Date(atMs).toISOString().slice(0, 10)} (Sunset header), and `
}
