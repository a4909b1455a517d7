import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { Transform } from 'node:stream'

/**
 * How a relay's open connections go silent. After a `lost machine`, the server's processes are gone. After a `firewall`, both ends stay
 * open. With `lost replies`, queries still reach the server.
 */
export type Cut = 'lost machine' | 'firewall' | 'lost replies'

/** What happens to one query: its connection closes before the server gets it or after it has committed, or it waits for a function. */
type Mishap = 'lost query' | 'lost reply' | (() => unknown)

/** Starts a TCP relay in front of Postgres. A silent connection is never closed, not even when its client ends it. */
export async function startRelay(databaseUrl: string) {
  const url = new URL(databaseUrl)
  const target = { host: url.hostname, port: Number(url.port) }
  const sockets = new Set<Socket>()
  let pairs: { client: Socket; server: Socket }[] = []
  let isReachable = true
  let planned: { text: string; mishap: Mishap } | undefined

  const intercept = (client: Socket, server: Socket) =>
    new Transform({
      async transform(chunk: Buffer, _, forward) {
        if (!planned || !chunk.includes(planned.text)) return forward(null, chunk)
        const { mishap } = planned
        planned = undefined
        const close = () => [client, server].map((socket) => socket.destroy())
        if (mishap === 'lost query') return void close()
        if (mishap === 'lost reply') server.unpipe().once('data', close).resume()
        else await mishap()
        forward(null, chunk)
      },
    })

  const relay = createServer({ allowHalfOpen: true }, (client) => {
    sockets.add(client.on('error', () => {}))
    if (!isReachable) return
    const server = connect(target).on('error', () => client.destroy())
    sockets.add(server)
    pairs.push({ client, server })
    client.pipe(intercept(client, server)).pipe(server).pipe(client)
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  url.host = `127.0.0.1:${(relay.address() as AddressInfo).port}`
  return {
    url: url.toString(),
    cut(kind: Cut) {
      for (const { client, server } of pairs) {
        server.unpipe().resume()
        if (kind !== 'lost replies') client.unpipe().resume()
        if (kind === 'lost machine') server.destroy()
      }
      pairs = []
    },
    /** Plans a mishap for the next message to the server that contains `text`. */
    onNext(text: string, mishap: Mishap) {
      planned = { text, mishap }
    },
    /** While the relay is not reachable, new connections get no answer either. */
    setReachable(value: boolean) {
      isReachable = value
    },
    close() {
      relay.close()
      for (const socket of sockets) socket.destroy()
    },
  }
}
