import { callApi, routes } from '@/app/_client/api'
import { toProblem } from '@/app/_client/problem'
import type { FaultData } from '@/bricks/kit'
import { sniffFormat } from '@/bricks/kit/text-format'
import type { GraphNode } from '@/engine/core'
import { MAX_RESPONSE_BYTES, withRoomFor } from '@/engine/workflow/source'

/** The settings of HTTP fetch. */
export type SourceRequest = GraphNode['config']

/** A response as text, or why there is none. `request` are the settings with which a run gets the same response. */
export type Fetched = { request: SourceRequest } & ({ ok: true; text: string } | { ok: false; fault: FaultData })

/** The outputs of a brick that has sent its request, or why it failed. */
export type Reply = { ok: true; outputs: Readonly<Record<string, unknown>> } | { ok: false; fault: FaultData }

/** Whether a request may change something at its host. It is then sent only when the user asks for exactly that. */
export const mayChangeData = ({ method = 'GET' }: SourceRequest): boolean => method !== 'GET' && method !== 'HEAD'

/** Whether a response is fetched as text, because the settings or the URL’s extension say so. */
export const expectsText = ({ expect, url }: SourceRequest): boolean =>
  expect === 'text' || /\.(?:csv|tsv|txt|xml)(?:$|\?)/i.test(String(url))

/** Has the server run a brick such as `http-fetch@7` once, without retries. Never throws. */
export async function sendRequest(brick: string, request: SourceRequest, signal: AbortSignal): Promise<Reply> {
  const config = { ...request, retries: 0, maxBytes: MAX_RESPONSE_BYTES }
  try {
    const reply = await callApi(routes.tryBrick, { params: { id: brick }, body: { config, inputs: [{}], types: {} } }, { signal })
    return reply.ok ? { ok: true, outputs: reply.outputs } : { ok: false, fault: { ...reply.fault, fixes: reply.fault.fixes ?? [] } }
  } catch (error) {
    const { code, detail, remedy } = toProblem(error)
    return { ok: false, fault: { code, message: detail, remedy, retry: true } }
  }
}

/** Sends the request with HTTP fetch, so that whatever a run would refuse fails here too. Never throws. */
export async function fetchResponse(request: SourceRequest, signal: AbortSignal): Promise<Fetched> {
  const send = (expect: 'json' | 'text') => sendRequest('http-fetch', { ...request, expect }, signal)
  // Only a response that is fetched as JSON is checked for an error body and for further pages. It also comes with its text.
  const asText = expectsText(request)
  const mayRepeat = !mayChangeData(request)
  let reply = await send(asText ? 'text' : 'json')
  if (mayRepeat && asText && reply.ok && sniffFormat(String(reply.outputs.text)) === 'json') reply = await send('json')
  if (mayRepeat && !reply.ok && reply.fault.code === 'not_json') reply = await send('text')
  if (!reply.ok && reply.fault.code === 'oauth_refused' && request.clientAuth === undefined) {
    // Some servers take the credentials only in the body. That is found out here and stored, so that runs need not try both.
    const inBody = await fetchResponse({ ...request, clientAuth: 'body' }, signal)
    if (inBody.ok || inBody.fault.code !== 'oauth_refused') return inBody
  }
  if (!reply.ok) return { request, ok: false, fault: reply.fault }
  const text = typeof reply.outputs.text === 'string' ? reply.outputs.text : JSON.stringify(reply.outputs.body)
  return { request: withRoomFor(text, request), ok: true, text }
}
