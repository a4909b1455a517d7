import { once } from 'node:events'
import net from 'node:net'
import { portOf } from '@/engine/host/supervisor/ports'

/** How the connections to a lost machine end. They are `silent` after a power cut: nothing answers, and nothing closes them. */
export type Loss = 'closed' | 'silent'

interface Link {
  port: number
  client: net.Socket
  server?: net.Socket
}

export type Relay = Awaited<ReturnType<typeof startRelay>>

/** Starts a TCP relay on loopback, which hands new connections to the given ports in turn. */
export async function startRelay(...targets: number[]) {
  const links: Link[] = []
  const losses = new Map<number, Loss>()
  let ports = targets
  let onRequest: ((bytes: Buffer) => void) | undefined

  function connect(client: net.Socket): void {
    const port = ports[links.length % ports.length] ?? 0
    const link: Link = { port, client }
    links.push(link)
    client.setNoDelay(true).on('error', () => {})
    const loss = losses.get(port)
    if (loss === 'closed') client.destroy()
    if (loss) return
    const server = net.connect({ port, host: '127.0.0.1', noDelay: true }).on('error', () => {})
    link.server = server
    client.on('data', (bytes) => onRequest?.(bytes))
    for (const [from, to] of [[client, server] as const, [server, client] as const]) {
      from.on('data', (bytes) => losses.has(port) || to.write(bytes))
      from.on('close', () => losses.has(port) || to.end())
    }
  }

  function destroy({ client, server }: Link): void {
    client.destroy()
    server?.destroy()
  }

  const listener = net.createServer(connect)
  await once(listener.listen(0, '127.0.0.1'), 'listening')

  return {
    port: portOf(listener),
    /** Hands new connections to these ports. Unlike a well configured proxy, it leaves the old connections alone. */
    route(...next: number[]) {
      ports = next
    },
    /** Ends the traffic with a port, in both directions and also on later connections. */
    cut(port: number, loss: Loss) {
      losses.set(port, loss)
      if (loss === 'closed') links.filter((link) => link.port === port).forEach(destroy)
    },
    /** Calls `act` when a client next sends this text, before the text is passed on. */
    before: (text: string, act: () => void) =>
      new Promise<void>((resolve) => {
        onRequest = (bytes) => {
          if (!bytes.includes(text)) return
          onRequest = undefined
          act()
          resolve()
        }
      }),
    close() {
      listener.close()
      links.forEach(destroy)
    },
  }
}
