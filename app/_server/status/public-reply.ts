import { createHash } from 'node:crypto'
import { inspect } from 'node:util'
import { databaseOutageOf } from '@/engine/adapters/prisma/outage'
import { log } from '@/engine/host/telemetry'
import { problemResponse, Refusal } from '../http/problem'
import type { RouteContext } from '../routing/handle'
import { findPage, type PublishedPage } from './find-page'

/** How long a browser or a shared cache may reuse a response, and therefore how long it may lag behind a revocation. */
export const MAX_AGE_MS = 10_000

const CORS = { 'access-control-allow-origin': '*', 'access-control-expose-headers': 'etag' }

/** A response body with its ETag. */
export interface PublicFile {
  body: string
  type: string
  etag: string
}

export const publicFile = (body: string, type: string): PublicFile => ({
  body,
  type,
  etag: `"${createHash('sha256').update(body).digest('base64url').slice(0, 27)}"`,
})

/** Replaces an error that is not meant for visitors with a fixed one, because its message may name a host or a path. */
export function toPublicError(error: unknown): Refusal {
  if (error instanceof Refusal && ['status_page_unknown', 'evidence_private', 'status_unavailable'].includes(error.code)) return error
  if (!databaseOutageOf(error)) log('error', 'A status page could not be built.', { stack: inspect(error) })
  return new Refusal('status_unavailable', 'The status cannot be determined at the moment.', 'Try again shortly.')
}

/** Makes the handler of a public route. It never looks at who the caller is, so every caller gets the same response. */
export function publicRoute(load: (page: PublishedPage, params: Record<string, unknown>) => Promise<PublicFile>) {
  return async (request: Request, context: RouteContext): Promise<Response> => {
    try {
      const params: Record<string, unknown> = Object.assign({}, await context.params)
      const page = await findPage(params.slug)
      if (!page)
        throw new Refusal('status_page_unknown', 'There is no status page at this URL.', 'Ask the feed’s owner for the current link.')
      const { body, type, etag } = await load(page, params)
      const headers = { ...CORS, etag, 'cache-control': `public, max-age=${MAX_AGE_MS / 1000}, must-revalidate` }
      // A proxy that compresses a response turns its ETag into a weak one.
      const clientEtags = (request.headers.get('if-none-match') ?? '').split(',').map((tag) => tag.trim().replace(/^W\//, ''))
      if (clientEtags.includes(etag)) return new Response(null, { status: 304, headers })
      return new Response(body, { headers: { ...headers, 'content-type': type } })
    } catch (error) {
      const response = problemResponse(toPublicError(error))
      for (const [name, value] of Object.entries(CORS)) response.headers.set(name, value)
      return response
    }
  }
}

/** Answers the CORS preflight that precedes a script’s conditional request. */
export const respondToPreflight = (): Response =>
  new Response(null, { status: 204, headers: { ...CORS, 'access-control-allow-headers': '*', 'access-control-max-age': '7200' } })
