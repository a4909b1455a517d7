import type { Socket } from 'node:net'
import { type Exemption, guardedConnector, type Resolve } from './ssrf-guard'

/** Opens a plain TCP connection to a host and port that are public or exempt from the SSRF guard. */
export type OpenSocket = (host: string, port: number) => Promise<Socket>

/**
 * Creates TCP connections behind the same SSRF guard as HTTP requests, for other protocols such as SMTP.
 * @throws {Fault} `http_refused_address`. Network errors are passed on unchanged.
 */
export function guardedSocket(allow: Exemption = () => false, resolve?: Resolve): OpenSocket {
  const connect = guardedConnector(allow, resolve)
  return (host, port) =>
    new Promise((done, fail) =>
      connect({ hostname: host, host, protocol: 'http:', port: String(port) }, (error, socket) => (socket ? done(socket) : fail(error))),
    )
}
