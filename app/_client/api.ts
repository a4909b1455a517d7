import type { routes as described, Route, RouteInput, RouteReply } from '../_schemas'
import { routePaths, streamPaths } from '../_schemas/paths.gen'
import { withBasePath } from '../_ui/base-path'
import { offline, ProblemError, readProblem } from './problem'

export { localProblem, offline, type Problem, ProblemError, readProblem, toProblem } from './problem'

/** The API’s base URL in the browser. */
export const API_BASE = withBasePath('/api/v1')

/** Longer than the server’s own limits for a job and for a dry run. A page that polls sends nothing more while a request is open. */
const TIMEOUT_MS = { read: 150_000, write: 330_000 }

/** An operation in the browser: its method and path, with the types of its input and response. */
export interface Operation<R extends Route = Route> {
  method: Route['method']
  path: string
  /** A phantom field: it only carries the route’s type, and never exists at run time. */
  readonly described?: R
}

/**
 * The operations that respond with one JSON object. Pages do not load the schemas, because the server already validates both requests
 * and responses.
 */
export const routes: { readonly [Name in keyof typeof described]: Operation<(typeof described)[Name]> } = routePaths

/** The operations that respond with a stream or a file. */
export const streams = streamPaths

/** Builds an operation’s URL from its path, parameters and query. */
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
  signal?.throwIfAborted()
  const request = new AbortController()
  const abort = () => request.abort(signal?.reason)
  const timer = setTimeout(abort, method === 'GET' ? TIMEOUT_MS.read : TIMEOUT_MS.write)
  signal?.addEventListener('abort', abort)
  let response: Response
  let text: string
  try {
    response = await fetch(routePath(path, params, query), {
      method,
      headers: { accept: 'application/json', ...(body === undefined ? {} : { 'content-type': 'application/json' }) },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      signal: request.signal,
      cache: 'no-store',
    })
    text = await response.text()
  } catch (cause) {
    if (signal?.aborted) throw cause
    throw offline(cause)
  } finally {
    clearTimeout(timer)
    signal?.removeEventListener('abort', abort)
  }
  if (!response.ok) throw new ProblemError(readProblem(response, text))
  return JSON.parse(text) as RouteReply<R>
}
