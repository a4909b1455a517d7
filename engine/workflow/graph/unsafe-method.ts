import { expandGraph } from './custom/expand'
import type { Graph } from './graph'
import { requestsIn } from './requests'

/** Returns the first HTTP method other than GET and HEAD that HTTP fetch or Sources uses. GraphQL also posts, but refuses mutations. */
export const unsafeMethodOf = (graph: Graph): string | undefined =>
  expandGraph(graph)
    .graph.nodes.flatMap(({ brick, config }) => (brick === 'http-fetch' || brick === 'sources' ? requestsIn(config) : []))
    .flatMap(({ settings: { method } }) => (typeof method === 'string' ? [method] : []))
    .find((method) => method !== 'GET' && method !== 'HEAD')
