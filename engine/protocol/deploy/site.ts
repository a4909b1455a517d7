// The API client bundles this module, so it must import no library.

/** The origin of a site that a sign-in may name. It has only characters that an EIP-4361 text can hold. */
export const SITE_PATTERN = /^https?:\/\/(?:[a-z0-9._-]{1,253}|\[[0-9a-f:]{2,39}\])(?::\d{1,5})?$/

/** Returns the origin of a URL, or undefined if a sign-in cannot name it. */
export function siteOf(url: string): string | undefined {
  const origin = URL.canParse(url) ? new URL(url).origin : ''
  return SITE_PATTERN.test(origin) ? origin : undefined
}

/** Returns a site’s host, without port 80 or 443, which a proxy may add. */
export const hostOfSite = (site: string): string => site.replace(/^https?:\/\/|:(?:80|443)$/g, '')

/** Whether two sites have the same host and port. Schemes are not compared, because a server behind a proxy may not know its own. */
export const isSameSite = (one: string, other: string): boolean => hostOfSite(one) === hostOfSite(other)
