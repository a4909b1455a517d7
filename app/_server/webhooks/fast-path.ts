import type { IncomingMessage, ServerResponse } from 'node:http'
import { atBase } from '@/app/_ui/base-path'
import { problemResponse } from '../http/problem'
import { type MessageRequest, receiveMessage } from './messages'

/** What the server asks before it hands a request to Next.js; see `scripts/build/message-door.mjs`. */
const door = globalThis as { phatTakeMessage?: (incoming: IncomingMessage, answer: ServerResponse, base: string) => boolean }

/** From now on messages come straight from the server: Next.js takes longer over one than its refusal costs, and a flood would hold up every page. */
export function openFastPath(): void {
  door.phatTakeMessage = (incoming, answer, base) => {
    if (base !== atBase('')) return false
    void take(incoming, answer).catch(() => answer.destroy())
    return true
  }
}

async function take(incoming: IncomingMessage, answer: ServerResponse): Promise<void> {
  const { status, headers, body } = await receiveMessage(requestOf(incoming)).catch(problemResponse)
  answer.writeHead(status, Object.fromEntries(headers))
  answer.end(body === null ? undefined : Buffer.from(await new Response(body).arrayBuffer()))
  // What was not read of a message must go, or the next one on this connection is never found.
  incoming.resume()
}

function requestOf(incoming: IncomingMessage): MessageRequest {
  const headers = new Headers()
  for (const [name, value] of Object.entries(incoming.headers)) if (value !== undefined) headers.set(name, String(value))
  return {
    method: incoming.method ?? 'POST',
    url: new URL(incoming.url?.slice(atBase('').length) ?? '/', 'http://this'),
    headers,
    chunks: () => incoming.iterator({ destroyOnReturn: false }),
  }
}
