import { randomInt } from 'node:crypto'
import net from 'node:net'
import { errorCode } from './errors'

/** Tries to listen on a port. Returns the error code (EADDRINUSE, EACCES, EADDRNOTAVAIL…), or undefined if the port is available. */
export function listenError(port: number, host = '127.0.0.1'): Promise<string | undefined> {
  return new Promise((resolve) => {
    const server = net.createServer()
    server.once('error', (error) => resolve(errorCode(error) ?? error.message))
    server.listen({ port, host, exclusive: true }, () => server.close(() => resolve(undefined)))
  })
}

/** A port that is unused right now, for a child process to listen on. Another process can still take it first. */
export function freePort(host = '127.0.0.1'): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = net.createServer()
    server.once('error', reject)
    server.listen({ port: 0, host }, () => {
      const port = portOf(server)
      server.close(() => resolve(port))
    })
  })
}

/** These ports are above those that browsers block, and below the ephemeral ports of Linux, macOS and Windows. */
const SERVICE_PORTS = { min: 12_000, max: 26_000 }

/**
 * Chooses an unused port for a service that listens on it much later, or again after a restart. An ephemeral port would not do, because the
 * system can give it to any other server or outgoing connection in the meantime.
 */
export async function freeServicePort(): Promise<number> {
  for (let attempt = 0; attempt < 20; attempt++) {
    const port = randomInt(SERVICE_PORTS.min, SERVICE_PORTS.max)
    if ((await listenError(port)) === undefined) return port
  }
  return freePort()
}

/** The TCP port that a server is listening on. */
export function portOf(server: net.Server): number {
  const address = server.address()
  return typeof address === 'object' && address !== null ? address.port : 0
}
