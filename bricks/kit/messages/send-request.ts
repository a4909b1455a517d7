import { Fault } from '../fault'
import type { Host, HttpReply, HttpRequest } from '../host'
import { hostOf } from '../http/host-of'
import { refuseStatus } from '../http/http-status'
import { REDIRECT_STATUSES, redirectTarget, unfollowedRedirect } from '../http/redirect'
import { parseUrl } from '../standards/url/url'
import { findReportedError, isTransientStoreError, requestedDelayMs } from './receiver-reply'
import { storeError } from './store-error'

/** What counts as a confirmation from a receiver, besides a 2xx reply that reports no error. */
export interface SendOptions {
  /** The fault code for a 2xx reply that reports an error. */
  code: string
  /** Accepts 303 See Other, unless it leads to a login page. */
  acceptsSeeOther?: boolean
  /** Rejects an HTML page. Set it for services that never answer with one, where a page means that the address is wrong. */
  rejectsHtml?: boolean
  /**
   * For receivers of any kind, whose reply may hold data that only looks like an error. An error field with only empty values is then no
   * error. Without it, such a reply always fails.
   */
  bodyErrors?: BodyErrorPolicy
}

/** Whether an error in the body of a 2xx reply is ignored, and a sentence on how to have it ignored. */
export interface BodyErrorPolicy {
  isIgnored: boolean
  howToIgnore: string
}

/**
 * Returns the `BodyErrorPolicy` that the installation’s PHAT_IGNORE_BODY_ERRORS sets for a URL.
 * @example sendRequest(host.http, request, { code, bodyErrors: installationPolicy(context, request.url) })
 */
export function installationPolicy(
  { ignoreBodyErrors = [] }: { ignoreBodyErrors?: readonly string[] | undefined },
  url: string,
): BodyErrorPolicy {
  const host = hostOf(url)
  const withPort = parseUrl(url).port ? host : `${host}:${url.toLowerCase().startsWith('https:') ? 443 : 80}`
  return {
    isIgnored: ['*', host, withPort].some((name) => ignoreBodyErrors.includes(name)),
    howToIgnore: `ask an admin to add ${host} to PHAT_IGNORE_BODY_ERRORS and restart, which needs no new signature`,
  }
}

/** A reply that confirms a request. `caveat` is a sentence on what the reply leaves unknown. */
export interface Confirmation {
  reply: HttpReply
  caveat?: string
}

const CHECK_URL_REMEDY = 'Check the URL: the receiver did not find it, or it was deleted.'
const REMEDIES: Readonly<Record<string, string>> = {
  http_unauthorised: 'Check the key and its permissions. After you replace a secret, you can send the message again.',
  http_not_found: CHECK_URL_REMEDY,
  http_rate_limited: 'The receiver’s rate limit was exceeded. Send less often.',
  http_server: 'The receiver has a server error. Check its status and its logs.',
}
const DEFAULT_REMEDY = 'Fix the problem that the receiver’s response describes, such as the URL, the chat or the content.'
const LOGIN_PAGE = /\b(?:log[-_]?in|sign[-_]?in|sso|o?auth2?|authorize)\b/i

/**
 * Sends the request of an effect, and resolves only if the receiver confirms it. A redirect never turns the request into a GET.
 * @throws {Fault} `http_redirect`, `options.code`, and the faults of {@link refuseStatus} and `host.http`. A fault has `retryAfterMs` if the
 * receiver asked for a delay.
 */
export async function sendRequest(http: Host['http'], request: HttpRequest, options: SendOptions): Promise<Confirmation> {
  const reply = await http.request({ ...request, statusOnly: true })
  if (REDIRECT_STATUSES.includes(reply.status)) return { reply, caveat: acceptRedirect(request, reply, options) }
  const isIgnored = options.bodyErrors?.isIgnored
  const fault = statusFault(request, reply) ?? (isIgnored ? undefined : bodyFault(request, reply, options))
  if (fault) throw fault
  const ignored = isIgnored && findReportedError(reply, request.body, true)
  return ignored ? { reply, caveat: `A possible error in its response was ignored: “${ignored.detail}”.` } : { reply }
}

/** Returns the caveat for a redirect that confirms the request, and throws for any other. */
function acceptRedirect({ url, method }: HttpRequest, { status, headers, body }: HttpReply, { acceptsSeeOther }: SendOptions): string {
  const target = redirectTarget(headers.location, url)
  // Google Apps Script runs the script first, and then redirects to a one-time address that holds its output.
  if (status === 302 && method !== 'PUT' && target?.host === 'script.googleusercontent.com' && target.pathname.endsWith('/echo'))
    return 'Google Apps Script ran the script; its output was not read.'
  if (status === 303 && acceptsSeeOther && !LOGIN_PAGE.test(target ? target.host + target.pathname : ''))
    return 'The redirect to its result was not followed.'
  const fault = unfollowedRedirect(hostOf(url), method, status, target)
  // S3 names the bucket’s correct endpoint in the body, and sends no Location header.
  const s3Error = storeError(body)
  if (!s3Error || target) throw fault
  throw new Fault(fault.code, `${hostOf(url)} responded with ${status}: “${s3Error.detail}”.`, { remedy: s3Error.remedy ?? fault.remedy })
}

function statusFault({ url }: HttpRequest, reply: HttpReply): Fault | undefined {
  const fault = refuseStatus(url, reply)
  if (!fault) return undefined
  const retryAfterMs = requestedDelayMs(reply)
  return new Fault(fault.code, fault.message, {
    remedy: storeError(reply.body)?.remedy ?? REMEDIES[fault.code] ?? DEFAULT_REMEDY,
    // A requested delay marks any status as transient: GitHub, for example, reports its rate limit with 403.
    retry: fault.retry || retryAfterMs > 0 || isTransientStoreError(reply.body),
    retryAfterMs,
  })
}

function bodyFault({ url, body }: HttpRequest, reply: HttpReply, { code, rejectsHtml, bodyErrors }: SendOptions): Fault | undefined {
  const messagePrefix = `${hostOf(url)} responded with ${reply.status}`
  if (rejectsHtml && /^\s*<(?:!doctype html|html)/i.test(reply.body))
    return new Fault(code, `${messagePrefix} and a web page instead of a confirmation.`, { remedy: CHECK_URL_REMEDY })
  const error = findReportedError(reply, body, bodyErrors !== undefined)
  if (!error) return undefined
  const retryAfterMs = requestedDelayMs(reply)
  const remedy = storeError(reply.body)?.remedy ?? DEFAULT_REMEDY
  return new Fault(code, `${messagePrefix} and reported an error: “${error.detail}”.`, {
    remedy: bodyErrors
      ? `${remedy} If the receiver did accept the message, every further attempt delivers it again. To count such responses as sent, ${bodyErrors.howToIgnore}.`
      : remedy,
    retry: error.isTransient || retryAfterMs > 0,
    retryAfterMs,
  })
}
