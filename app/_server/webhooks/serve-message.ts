import { chunksOf } from '../http/body'
import { problemResponse, toResponse } from '../http/problem'
import { receiveMessage } from './messages'

/** Receives the webhook requests that do not take the fast path: those with a malformed id, and all of them in development. */
export const serveMessage = (request: Request): Promise<Response> =>
  receiveMessage({
    method: request.method,
    url: new URL(request.url),
    headers: Object.fromEntries(request.headers),
    chunks: () => chunksOf(request),
    signal: request.signal,
  })
    .then(toResponse)
    .catch(problemResponse)
