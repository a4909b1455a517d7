import type { routes as described, Route, RouteInput, RouteReply } from '../_schemas'
import { operations, streamed } from '../_schemas/operations'
import { atBase } from '../_ui/base-path'
import { offline, ProblemError, readProblem } from './problem'

export { localProblem, offline, type Problem, ProblemError, readProblem, toProblem } from './problem'

/** Where the API is, seen from a page. */
export const API_BASE = atBase('/api/v1')

/** An operation as a page knows it: where it is, and by its type what it takes and answers. */
export interface Operation<R extends Route = Route> {
  method: Route['method']
  path: string
  /** Never there: it carries the type. */
  readonly described?: R
}

/**
 * Every operation that answers with one JSON object. The schemas stay at the server, which parses by them both what comes in and what it
 * answers: a page that parsed the same again would have to load them all.
 */
export const routes: { readonly [Name in keyof typeof described]: Operation<(typeof described)[Name]> } = operations

/** Operations that answer with something other than one JSON object. */
export const streams = streamed

/** The address of an operation, its parameters filled in. */
export function routePath(path: string, params: Record<string, unknown> = {}, query: Record<string, unknown> = {}): string {
  const filled = path.replace(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(String(params[name])))
  const search = new URLSearchParams(
    Object.entries(query).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)] as [string, string]])),
  ).toString()
  return `${API_BASE}/${filled}${search ? `?${search}` : ''}`
}

/**
 * Calls one operation of the API from a page.
 * @throws {ProblemError} with the server’s problem, or `offline` when no server answered.
 */
export async function callApi<R extends Route>(
  { method, path }: Operation<R>,
  input: RouteInput<R>,
  { signal }: { signal?: AbortSignal } = {},
): Promise<RouteReply<R>> {
  const { params, query, body } = input as { params?: Record<string, unknown>; query?: Record<string, unknown>; body?: unknown }
  let response: Response
  try {
    response = await fetch(routePath(path, params, query), {
      method,
      headers: { accept: 'application/json', ...(body === undefined ? {} : { 'content-type': 'application/json' }) },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      ...(signal ? { signal } : {}),
      cache: 'no-store',
    })
  } catch (cause) {
    if (signal?.aborted) throw cause
    throw offline(cause)
  }
  const text = await response.text()
  if (!response.ok) throw new ProblemError(readProblem(response, text))
  return JSON.parse(text) as RouteReply<R>
}
