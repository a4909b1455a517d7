import { lookup as dnsLookup, type LookupAddress, type LookupOptions } from 'node:dns'
import { isIP } from 'node:net'
import { buildConnector } from 'undici'
import { Fault } from '../../../bricks/kit'
import { isPublicAddress } from './address'
import type { ClientIdentity } from './client-certificate'

/** Decides whether a host and port may be reached although the address is not public. */
export type Exemption = (host: string, port: number) => boolean

/** Resolves a host name to all of its addresses. Production uses `dns.lookup`. */
export type Resolve = (host: string, done: (error: Error | null, addresses: LookupAddress[]) => void) => void

const resolveByDns: Resolve = (host, done) => {
  dnsLookup(host, { all: true }, (error, addresses) => done(error, addresses ?? []))
}

type LookupDone = (error: Error | null, address: string | LookupAddress[], family?: number) => void

/**
 * The SSRF guard: an undici connector that connects only to public addresses, except where `allow` permits. A host name is resolved once,
 * at connect time, and the socket uses the address that was checked, which prevents DNS rebinding. A host is rejected if any of its
 * addresses is private.
 */
export function guardedConnector(allow: Exemption, resolve: Resolve = resolveByDns, identity?: ClientIdentity): buildConnector.connector {
  const lookup = (host: string, options: LookupOptions, done: LookupDone) => {
    resolve(host, (error, addresses) => {
      const first = addresses[0]
      if (error || !first) return done(error ?? new Error(`${host} has no address`), '')
      const refused = addresses.find(({ address }) => !isPublicAddress(address))
      if (refused) return done(refusedAddress(host, refused.address), '')
      if (options.all) return done(null, addresses)
      return done(null, first.address, first.family)
    })
  }
  const guarded = buildConnector({ lookup, timeout: 10_000, ...identity })
  const unguarded = buildConnector({ timeout: 10_000, ...identity })
  return (options, callback) => {
    const host = options.hostname.replace(/^\[|\]$/g, '')
    const port = Number(options.port) || (options.protocol === 'https:' ? 443 : 80)
    if (allow(host, port)) return unguarded(options, callback)
    // Node does not call `lookup` for an IP literal, so the literal is checked here.
    if (isIP(host) && !isPublicAddress(host)) return callback(refusedAddress(host, host), null)
    return guarded(options, callback)
  }
}

const refusedAddress = (host: string, address: string): Fault =>
  new Fault('http_refused_address', `${host}${host === address ? '' : ` (${address})`} is not on the public internet.`, {
    remedy:
      'Use a public address. Workers can reach a private host only if an admin (for a node, its operator) lists it in PHAT_ALLOW_HOSTS.',
  })
