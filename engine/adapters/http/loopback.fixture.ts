import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'

/** A server on a free loopback port, for tests. */
export interface Loopback {
  origin: string
  host: string
  port: number
  /** The requested paths, in order of arrival. */
  asked: string[]
  close(): Promise<void>
}

/** Starts an HTTP server that handles every request with `answer`. */
export async function startLoopback(answer: (request: IncomingMessage, response: ServerResponse) => void): Promise<Loopback> {
  const asked: string[] = []
  const server = createServer((request, response) => {
    asked.push(request.url ?? '')
    answer(request, response)
  })
  // Disable the keep-alive timeout. The server shares its event loop with the test, so after a stall the timeout could close a connection
  // on which a new request has already arrived.
  server.keepAliveTimeout = 0
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  const { port } = server.address() as AddressInfo
  return {
    origin: `http://127.0.0.1:${port}`,
    host: `127.0.0.1:${port}`,
    port,
    asked,
    close: () =>
      new Promise((done) => {
        server.closeAllConnections()
        server.close(() => done())
      }),
  }
}
