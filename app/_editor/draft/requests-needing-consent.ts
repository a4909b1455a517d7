import { type Catalogue, expandGraph, findBrick, type Graph, requestsIn } from '@/engine/core'

/**
 * Lists the requests of a dry run that may have side effects or carry a secret. For someone else’s file, they are sent only with consent.
 */
export function requestsNeedingConsent(graph: Graph, catalogue: Catalogue): string[] {
  const requests = expandGraph(graph).graph.nodes.flatMap(({ brick: id, version, config }) => {
    const brick = findBrick(catalogue, id, version)
    // A dry run performs no effect.
    if (!brick?.needs?.includes('http') || brick.kind === 'effect') return []
    return requestsIn(config).flatMap(({ settings }) => {
      // GraphQL queries are sent with POST.
      const method = settings.method ?? (typeof settings.query === 'string' ? 'POST' : 'GET')
      const isSafe = method === 'GET' && (settings.auth ?? 'none') === 'none' && !JSON.stringify(settings).includes('{secret:')
      return isSafe ? [] : [`${method} ${settings.url ?? brick.title}`]
    })
  })
  return [...new Set(requests)]
}
