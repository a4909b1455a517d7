import type { Graph } from '@/engine/core'
import { callApi, routes } from '../../_client/api'

const MAX_CACHED = 80
const known = new Map<string, Promise<Graph>>()

/** One version’s graph, which never changes: asked for once. @throws what the API answered when it could not be read */
export function revisionGraph(id: string, n: number): Promise<Graph> {
  const key = `${id} ${n}`
  const found = known.get(key)
  if (found) return found
  const asked = callApi(routes.getRevision, { params: { id, n } }).then(({ graph }) => graph)
  known.set(key, asked)
  asked.catch(() => known.delete(key))
  const [oldest] = known.keys()
  if (known.size > MAX_CACHED && oldest !== undefined) known.delete(oldest)
  return asked
}
