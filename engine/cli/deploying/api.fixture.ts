import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { routes } from '@/app/_schemas'
import { serveApi as route } from '@/app/_server/api/router'
import { matchPath } from '@/app/_server/routing/match-path'

/** Sees each operation’s request body, and may replace its reply. A result of undefined cuts the connection. */
export type Interceptor = (operation: string, reply: () => Promise<Response>, body: string) => Promise<Response | undefined>

/** Serves the API’s real route handlers from this process, on a loopback port. */
export async function serveApi(intercept: Interceptor) {
  const server = createServer(async (incoming, outgoing) => {
    const { method = 'GET', headers } = incoming
    const url = new URL(incoming.url ?? '', `http://${headers.host}`)
    const body = await text(incoming)
    const segments = url.pathname.replace('/api/v1/', '').split('/')
    const path = matchPath(segments)?.path
    const [name] = Object.entries(routes).find(([, operation]) => operation.path === path && operation.method === method) ?? []
    if (name === undefined) return outgoing.writeHead(404).end()
    const request = new Request(url, {
      method,
      headers: { cookie: headers.cookie ?? '', ...(body && { 'content-type': 'application/json' }) },
      ...(body && { body }),
    })
    const reply = await intercept(name, () => route(request, segments), body)
    return reply
      ? outgoing.writeHead(reply.status, { 'set-cookie': reply.headers.getSetCookie() }).end(await reply.text())
      : outgoing.destroy()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const address = server.address()
  return { url: `http://127.0.0.1:${typeof address === 'object' && address?.port}`, close: () => server.close().closeAllConnections() }
}
