import { once } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { withBasePath } from '@/app/_ui/base-path'
import { problemReply } from '../http/problem'
import { type MessageRequest, receiveMessage } from './messages'

/**
 * Registers the webhook fast path, to which app/_server/http-server/patch.ts passes webhooks without involving Next.js. Routing a request
 * through Next.js costs more than rejecting it does, so a flood of webhooks would otherwise slow down every page.
 */
export function registerWebhookFastPath(): void {
  globalThis.phatWebhookHandler = (request, response) => void handleWebhook(request, response).catch(() => response.destroy())
}

/** Node.js keeps parsing pipelined requests while their responses are empty, so a connection with more waiting ones is closed. */
const MAX_PIPELINED = 64
const pipelined = new WeakMap<Socket, number>()

/** A pipelined request gets its socket after the response before it, so a connection has at most one request waiting to be verified. */
async function waitForTurn({ socket }: IncomingMessage, response: ServerResponse): Promise<void> {
  const waiting = (pipelined.get(socket) ?? 0) + 1
  if (waiting > MAX_PIPELINED) return void socket.destroy()
  pipelined.set(socket, waiting)
  await once(response, 'socket')
  pipelined.set(socket, (pipelined.get(socket) ?? 1) - 1)
}

async function handleWebhook(request: IncomingMessage, response: ServerResponse): Promise<void> {
  if (!response.socket) await waitForTurn(request, response)
  if (request.socket.destroyed) return
  const disconnected = new AbortController()
  response.once('close', () => response.writableEnded || disconnected.abort())
  const { status, headers, body } = await receiveMessage({ ...toMessageRequest(request), signal: disconnected.signal }).catch(problemReply)
  response.statusCode = status
  for (const [name, value] of Object.entries(headers)) response.setHeader(name, value)
  response.end(body)
  // The unread rest of the body must be drained, or the next request on this keep-alive connection is never parsed.
  request.resume()
}

function toMessageRequest(request: IncomingMessage): MessageRequest {
  const headers: Record<string, string> = {}
  for (const [name, value] of Object.entries(request.headers)) if (value !== undefined) headers[name] = String(value)
  return {
    method: request.method ?? 'POST',
    url: new URL(request.url?.slice(withBasePath('').length) ?? '/', 'http://this'),
    headers,
    chunks: () => request.iterator({ destroyOnReturn: false }),
  }
}
