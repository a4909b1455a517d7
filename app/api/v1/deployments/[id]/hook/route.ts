import { chunksOf } from '@/app/_server/http/body'
import { problemResponse, toResponse } from '@/app/_server/http/problem'
import { registerWebhookFastPath } from '@/app/_server/webhooks/fast-path'
import { receiveMessage } from '@/app/_server/webhooks/messages'

registerWebhookFastPath()

/** Receives a process’s first webhook request, which registers the fast path. In development it receives all of them. */
export const POST = (request: Request): Promise<Response> =>
  receiveMessage({
    method: request.method,
    url: new URL(request.url),
    headers: Object.fromEntries(request.headers),
    chunks: () => chunksOf(request),
  })
    .then(toResponse)
    .catch(problemResponse)
