import { chunksOf } from '@/app/_server/http/body'
import { problemResponse } from '@/app/_server/http/problem'
import { registerWebhookFastPath } from '@/app/_server/webhooks/fast-path'
import { receiveMessage } from '@/app/_server/webhooks/messages'

registerWebhookFastPath()

/** Takes the first message, and all while developing. */
export const POST = (request: Request): Promise<Response> =>
  receiveMessage({ method: request.method, url: new URL(request.url), headers: request.headers, chunks: () => chunksOf(request) }).catch(
    problemResponse,
  )
