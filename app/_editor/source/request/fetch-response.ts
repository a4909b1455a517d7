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

/** Sends the request with HTTP fetch, by default its newest version, so that whatever a run would refuse fails here too. Never throws. */
export async function fetchResponse(request: SourceRequest, signal: AbortSignal, version?: number): Promise<Fetched> {
  const send = (expect: 'json' | 'text') =>
    callApi(
      routes.tryBrick,
      {
        params: { id: version ? `http-fetch@${version}` : 'http-fetch' },
        body: { config: { ...request, expect, maxBytes: MAX_RESPONSE_BYTES }, inputs: [{}], types: {} },
      },
      { signal },
    )
  try {
    // Only a response that is fetched as JSON is checked for an error body and for further pages. It also comes with its text.
    const expectsText = request.expect === 'text' || /\.(?:csv|tsv|txt|xml)(?:$|\?)/i.test(String(request.url))
    let reply = await send(expectsText ? 'text' : 'json')
    if (expectsText && reply.ok && sniffFormat(String(reply.outputs.text)) === 'json') reply = await send('json')
    if (!reply.ok && reply.fault.code === 'not_json') reply = await send('text')
    if (!reply.ok && reply.fault.code === 'oauth_refused' && request.clientAuth === undefined) {
      // Some servers take the credentials only in the body. That is found out here and stored, so that runs need not try both.
      const inBody = await fetchResponse({ ...request, clientAuth: 'body' }, signal, version)
      if (inBody.ok || inBody.fault.code !== 'oauth_refused') return inBody
    }
    if (!reply.ok) return { request, ok: false, fault: { ...reply.fault, fixes: reply.fault.fixes ?? [] } }
    const text = typeof reply.outputs.text === 'string' ? reply.outputs.text : JSON.stringify(reply.outputs.body)
    return { request: withRoomFor(text, request), ok: true, text }
  } catch (error) {
    const { code, detail, remedy } = toProblem(error)
    return { request, ok: false, fault: { code, message: detail, remedy, retry: true } }
  }
}
