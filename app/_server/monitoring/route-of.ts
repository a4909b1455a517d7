import type { IncomingMessage } from 'node:http'
import { operations } from '@/app/_schemas/operations'

const API = '/api/v1/'
// Sorted, a word comes before a parameter in its place.
const known = [...new Set(Object.values(operations).map(({ path }) => path))]
  .sort()
  .map((path) => ({ route: API + path, pattern: new RegExp(`${API}${path.replace(/\{\w+\}/g, '[^/]+')}$`) }))

const NEXT = Symbol.for('NextInternalRequestMeta')
type Routed = IncomingMessage & { [NEXT]?: { match?: { definition?: { pathname?: string } } } }

/** The route of a request that is answered, such as `/runs/{id}`. Never its path: that of a link may be all that opens it. */
export function routeOf(request: Routed, path: string): string | undefined {
  const found = request[NEXT]?.match?.definition?.pathname
  // What the guard refuses, and messages, reach no route of Next.js.
  return found?.replace(/\[(\w+)\]/g, '{$1}') ?? known.find(({ pattern }) => pattern.test(path))?.route
}
