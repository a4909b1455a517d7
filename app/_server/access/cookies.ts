import { withBasePath } from '@/app/_ui/base-path'

/** The SameSite policy of each cookie. A navigation from another site carries the user’s session, but never the owner session. */
const SAME_SITE = { phat_session: 'Lax', phat_links: 'Lax', phat_owner: 'Strict' } as const
type Cookie = keyof typeof SAME_SITE

/** The longest cookie lifetime that browsers accept, in seconds. */
export const MAX_COOKIE_AGE_S = 400 * 86_400

/**
 * Returns a cookie’s value. Of several with the same name it takes the first, because browsers send the one with the longest path first.
 */
export const readCookie = (headers: Headers, name: Cookie): string | undefined =>
  new RegExp(`(?:^|;\\s*)${name}=([^;]+)`).exec(headers.get('cookie') ?? '')?.[1]

/** Whether the client uses HTTPS, which a proxy may have terminated. */
export const isTlsRequest = ({ url, headers }: Pick<Request, 'url' | 'headers'>): boolean =>
  [url, headers.get('x-forwarded-proto'), headers.get('origin')].some((source) => source?.startsWith('https'))

/** Adds an HttpOnly cookie to a response. An age of 0 deletes it. */
export function setCookie(request: Request, responseHeaders: Headers, name: Cookie, value: string, maxAgeS: number): void {
  const attributes = cookieAttributesOf(name, { basePath: withBasePath(''), maxAgeS, isTls: isTlsRequest(request) })
  responseHeaders.append('set-cookie', `${name}=${value}; ${attributes}`)
}

/** Returns the attributes that follow a cookie’s value. */
export function cookieAttributesOf(
  name: Cookie,
  { basePath, maxAgeS, isTls }: { basePath: string; maxAgeS: number; isTls: boolean },
): string {
  return `Path=${basePath || '/'}; HttpOnly; SameSite=${SAME_SITE[name]}; Max-Age=${maxAgeS}${isTls ? '; Secure' : ''}`
}
