import { Fault } from '../fault'
import { tryParseUrl, type Url } from '../standards/url/url'

/** The statuses that redirect to the address in their Location header. */
export const REDIRECT_STATUSES: readonly number[] = [301, 302, 303, 307, 308]

const MAX_ADDRESS_LENGTH = 200
/** A path segment that may be a credential, as in the address of a Slack, Discord or Telegram webhook. */
const TOKEN_SEGMENT = /^(?=.*[\dA-Z]).{20,}$/

/** Resolves a Location header against the request’s URL. Returns undefined if the header is missing or is not an http(s) URL. */
export function redirectTarget(location: string | undefined, from: string): Url | undefined {
  const target = location === undefined ? undefined : tryParseUrl(location, tryParseUrl(from))
  if (!target) return undefined
  return /^https?:$/.test(target.protocol) ? target : undefined
}

/**
 * Formats a redirect’s target for an error message. The query and long tokens are left out, because they may be credentials.
 *
 * @example
 * formatRedirectTarget(parseUrl('https://example.com/new?key=1')) // => 'https://example.com/new'
 */
export function formatRedirectTarget({ origin, pathname }: Url): string {
  const segments = pathname.replaceAll('%7B', '{').replaceAll('%7D', '}').split('/')
  const address = origin + segments.map((segment) => (TOKEN_SEGMENT.test(segment) ? '…' : segment)).join('/')
  return address.length > MAX_ADDRESS_LENGTH ? `${address.slice(0, MAX_ADDRESS_LENGTH)}…` : address
}

/** Builds the fault for a redirect that was not followed. After a 302 or 303 the server may have acted on the request, and the message says so. */
export function unfollowedRedirect(host: string, method: string, status: number, target: Url | undefined): Fault {
  const to = target ? `to ${formatRedirectTarget(target)}` : 'without a valid address'
  const result = status === 302 || status === 303 ? 'did not confirm that it processed' : 'did not process'
  return new Fault('http_redirect', `${host} answered ${status}, a redirect ${to}, and ${result} the ${method} request.`, {
    remedy: 'If the service has moved, use its new URL. A redirect to a login or home page means that the URL or the API key is wrong.',
  })
}
