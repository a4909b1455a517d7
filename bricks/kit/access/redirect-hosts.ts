import { Fault } from '../fault'

const HOST =
  /^(?:[a-z0-9_-]+(?:\.[a-z0-9_-]+)*|[a-z0-9_-]*\*[a-z0-9_-]*(?:\.[a-z0-9_-]+)+\.[a-z][a-z0-9-]*|\[[0-9a-f:.]+\])(?::[1-9]\d{0,4})?$/

/** File hosts whose names change from one request, or one year, to the next. */
const GENERATED_HOSTS = [
  'doc-*-sheets.googleusercontent.com',
  'doc-*-docs.googleusercontent.com',
  '*.githubusercontent.com',
  '*.dl.dropboxusercontent.com',
]

/** Splits the setting `redirectHosts` into its hosts. */
export const parseRedirectHosts = (text = ''): string[] => [...new Set(text.toLowerCase().split(/[\s,]+/))].filter(Boolean)

/** Whether a text is a host as permissions name it, with at most one `*`, in the first of at least three labels. */
export const isHostPattern = (text: string): boolean => HOST.test(text)

/**
 * Whether a host matches a pattern. As in a TLS certificate, `*` never matches a dot.
 * @example matchesHost('*.example.com', 'a.b.example.com') // => false
 */
export function matchesHost(pattern: string, host: string): boolean {
  const [start = '', end] = pattern.split('*')
  if (end === undefined) return pattern === host
  return host.startsWith(start) && host.endsWith(end) && /^[\w-]+$/.test(host.slice(start.length, -end.length))
}

/** The fault for a redirect to a host that is not approved. */
export const foreignRedirect = (from: string, to: string): Fault =>
  new Fault('http_redirect', `${from} redirects to ${to}, which this workflow may not reach.`, {
    remedy: 'Use the redirect’s target URL directly. If that changes, approve its host under “Redirect hosts” in HTTP fetch or Sources.',
  })

/**
 * Returns the host or pattern to approve after a {@link foreignRedirect}, or undefined for any other fault. A recorded fault has no other
 * details, so this parses the message.
 */
export function hostToApprove({ code, message }: Pick<Fault, 'code' | 'message'>, approved: readonly string[] = []): string | undefined {
  const [, host = ''] = / redirects to (\S+), which this workflow may not reach\.$/.exec(message) ?? []
  if (code !== 'http_redirect' || !isHostPattern(host) || host.includes('*')) return undefined
  // A second host in the same domain shows that the names are generated.
  const siblings = host.replace(/^[^.]+/, '*')
  const isGenerated = isHostPattern(siblings) && approved.some((other) => matchesHost(siblings, other))
  return GENERATED_HOSTS.find((pattern) => matchesHost(pattern, host)) ?? (isGenerated ? siblings : host)
}
