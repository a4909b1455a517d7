import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { operations } from '@/app/_schemas'

/** Sees each operation’s request body, and may replace its reply. A result of undefined cuts the connection. */
export type Interceptor = (operation: string, reply: () => Promise<Response>, body: string) => Promise<Response | undefined>

/** Serves the API’s real route handlers from this process, on a loopback port. */
export async function serveApi(intercept: Interceptor) {
  const server = createServer(async (incoming, outgoing) => {
    const { method = 'GET', headers } = incoming
    const url = new URL(incoming.url ?? '', `http://${headers.host}`)
    const body = await text(incoming)
    for (const [name, operation] of Object.entries(operations)) {
      const match = new RegExp(`^/api/v1/${operation.path.replace(/\{(\w+)\}/g, '(?<$1>[^/]+)')}$`).exec(url.pathname)
      if (!match || operation.method !== method) continue
      const file = new URL(`../../../app/api/v1/${operation.path.replace(/\{(\w+)\}/g, '[$1]')}/route.ts`, import.meta.url)
      const route = await import(/* @vite-ignore */ decodeURIComponent(file.pathname))
      const request = new Request(url, { method, ...(body && { body, headers: { 'content-type': 'application/json' } }) })
      const reply = await intercept(name, () => route[method](request, { params: Promise.resolve({ ...match.groups }) }), body)
      return reply ? outgoing.writeHead(reply.status).end(await reply.text()) : outgoing.destroy()
    }
    return outgoing.writeHead(404).end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const address = server.address()
  return { url: `http://127.0.0.1:${typeof address === 'object' && address?.port}`, close: () => server.close().closeAllConnections() }
}
