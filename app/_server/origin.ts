import { Refusal } from './problem'

const SAFE = new Set(['GET', 'HEAD', 'OPTIONS'])

/** Refuses what the page of another site sends. @throws {Refusal} `origin_refused`. */
export function checkOrigin(headers: Headers, host: string, method: string, path: string): void {
  const origin = headers.get('origin')
  const site = headers.get('sec-fetch-site')
  const foreignOrigin = origin !== null && originHost(origin) !== host
  const guarded = !SAFE.has(method) || path.startsWith('/api/')
  const foreignSite = guarded && site !== null && site !== 'same-origin' && site !== 'none'
  if (!foreignOrigin && !foreignSite) return
  throw new Refusal(
    'origin_refused',
    `Another site (${(origin ?? site ?? '').slice(0, 80)}) sent this request.`,
    'Use the app’s own pages, or a client that is no browser.',
  )
}

function originHost(origin: string): string | undefined {
  try {
    return new URL(origin).host
  } catch {
    return undefined
  }
}
