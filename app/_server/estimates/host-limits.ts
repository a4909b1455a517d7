import { publishedLimit } from '@/bricks/kit/exchanges'

/** What a source allows one client address, as it publishes it. */
export interface HostLimit {
  perMinute: number
  documentation: string
}

/** The published limit of a host’s keyless access, in requests a minute; null where none is known. */
export function hostLimit(host: string): HostLimit | null {
  const published = publishedLimit(host)
  return published ? { perMinute: (published.requests * 60_000) / published.perMs, documentation: published.documentation } : null
}
