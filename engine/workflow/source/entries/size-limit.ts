import type { GraphNode } from '../../graph/graph'

const DEFAULT_MAX_BYTES = 262_144

/** The highest size limit of a request, with which a source is fetched while it is being confirmed. */
export const MAX_RESPONSE_BYTES = 4_194_304

/** Raises a request’s size limit if its response could not grow by half. */
export function withRoomFor(text: string, request: GraphNode['config']): GraphNode['config'] {
  const neededBytes = 1.5 * new TextEncoder().encode(text).length
  if (neededBytes <= Number(request.maxBytes ?? DEFAULT_MAX_BYTES)) return request
  return { ...request, maxBytes: Math.min(MAX_RESPONSE_BYTES, 2 ** Math.ceil(Math.log2(neededBytes))) }
}
