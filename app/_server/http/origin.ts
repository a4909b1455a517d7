import { Refusal } from './problem'

const SAFE_METHODS = new Set(['GET', 'HEAD', 'OPTIONS'])
const LOOPBACK_NAMES = new Set(['localhost', '127.0.0.1', '[::1]'])
const HOST_HEADER_HINT = 'must pass the Host header as the browser sent it, with its port. In nginx: proxy_set_header Host $http_host;'

/** Whether a `Host` header has a loopback name. Subdomains of localhost do not count, because they can imitate any name. */
export const isLoopbackName = (host: string): boolean =>
  URL.canParse(`http://${host}`) && LOOPBACK_NAMES.has(new URL(`http://${host}`).hostname)

/** Rejects cross-site requests, and distinguishes them from a misconfigured reverse proxy. @throws {Refusal} `origin_refused`. */
export function checkOrigin(headers: Pick<Headers, 'get'>, host: string, method: string, path: string): void {
  const origin = headers.get('origin')
  const site = headers.get('sec-fetch-site')
  const foreignOrigin = origin !== null && !originMatchesHost(origin, host)
  const guarded = !SAFE_METHODS.has(method) || path.startsWith('/api/')
  const foreignSite = guarded && site !== null && site !== 'same-origin' && site !== 'none'
  if (!foreignOrigin && !foreignSite) return
  const sender = (origin ?? site ?? '').slice(0, 80)
  const forwarded = origin !== null && originMatchesHost(origin, headers.get('x-forwarded-host')?.split(',')[0] ?? '')
  if (!foreignSite && (site === 'same-origin' || forwarded))
    throw new Refusal(
      'origin_refused',
      `The page is at ${sender}, but its request arrived with “Host: ${host.slice(0, 80)}”.`,
      `${forwarded ? 'X-Forwarded-Host is not enough. ' : ''}The proxy ${HOST_HEADER_HINT}`,
    )
  // Browsers send no `Sec-Fetch-Site` without TLS, so the request may come from our own page behind a proxy.
  const orProxy = site === null ? ` If this is the app’s own URL, its proxy ${HOST_HEADER_HINT}` : ''
  throw new Refusal(
    'origin_refused',
    `Another site (${sender}) sent this request.`,
    `Use the app’s own pages, or a client that is not a browser.${orProxy}`,
  )
}

/** A proxy may add the default port, which a browser omits. */
function originMatchesHost(origin: string, host: string): boolean {
  if (!URL.canParse(origin)) return false
  const { protocol, host: own } = new URL(origin)
  return own !== '' && [own, `${own}:${protocol === 'https:' ? 443 : 80}`].includes(host.toLowerCase())
}
