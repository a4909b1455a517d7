import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { rawCidOf } from '../bricks/kit/storage/cid'

/** A request that a workflow sent to the receiver. */
export interface ReceivedMessage {
  path: string
  idempotencyKey: string
  body: string
}

const SOURCES = '/sources/'

/** Responds to a multipart upload as Pinata does, with the CID of its file. */
async function pin(body: string, contentType: string) {
  const file = (await new Response(body, { headers: { 'content-type': contentType } }).formData()).get('file')
  return file instanceof Blob ? { data: { cid: rawCidOf(new Uint8Array(await file.arrayBuffer())).toString() } } : {}
}

/**
 * Starts a loopback server that records the messages of workflows. A GET returns the messages that were posted to its path. A path that ends
 * in `/v3/files` is a mock of Pinata. A path that `serveSource` has set up returns its response instead.
 */
export async function startReceiver(): Promise<{ host: string; close(): void }> {
  const messages: ReceivedMessage[] = []
  const sources = new Map<string, { body: string; key: string | undefined }>()
  const server = createServer(async (request, response) => {
    const { method, url: path = '', headers } = request
    const body = await text(request).catch(() => undefined)
    if (method === 'PUT' && path.startsWith(SOURCES) && body !== undefined) sources.set(path, { body, key: headers.authorization })
    const source = sources.get(path)
    if (source) {
      const isAllowed = source.key === undefined || source.key === headers.authorization
      return void response.writeHead(isAllowed ? 200 : 401).end(isAllowed ? source.body : '{"error":"The key is missing."}')
    }
    if (method !== 'GET' && body !== undefined) messages.push({ path, idempotencyKey: String(headers['idempotency-key']), body })
    const isUpload = method === 'POST' && body !== undefined && path.endsWith('/v3/files')
    const confirmation = isUpload ? await pin(body, headers['content-type'] ?? '') : {}
    const reply = method === 'GET' ? messages.filter((message) => message.path === path) : confirmation
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(reply))
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  const address = server.address()
  if (address === null || typeof address === 'string') throw new Error('The receiver is not listening on a port.')
  return { host: `127.0.0.1:${address.port}`, close: () => void server.close() }
}

/** Fetches the messages that were posted to `url` on a receiver, which may run in another process. */
export const messagesAt = async (url: string): Promise<ReceivedMessage[]> => (await fetch(url)).json()

/** Makes the journeys’ receiver serve a response, and returns its URL. With a `key`, it requires that as a bearer token. */
export async function serveSource(body: unknown, key?: string): Promise<string> {
  const url = `http://${process.env.PHAT_E2E_RECEIVER}${SOURCES}${randomUUID()}`
  const headers = key === undefined ? {} : { authorization: `Bearer ${key}` }
  await fetch(url, { method: 'PUT', headers, body: typeof body === 'string' ? body : JSON.stringify(body) })
  return url
}
