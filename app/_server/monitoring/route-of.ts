import type { IncomingMessage } from 'node:http'
import { matchPath } from '../routing/match-path'

const API = '/api/v1/'

const NEXT = Symbol.for('NextInternalRequestMeta')
type Routed = IncomingMessage & { [NEXT]?: { match?: { definition?: { pathname?: string } } } }

/** Returns the route of a request, such as `/runs/{id}`. Its path must not be logged, because that of a link is the link's secret. */
export function routeOf(request: Routed, path: string): string | undefined {
  const apiAt = path.lastIndexOf(API)
  if (apiAt < 0) return request[NEXT]?.match?.definition?.pathname?.replace(/\[(\w+)\]/g, '{$1}')
  const match = matchPath(path.slice(apiAt + API.length).split('/'))
  return match && API + match.path
}
