import { pageLimit } from '@/bricks/kit/fetch/config'
import { buildRequest } from '@/bricks/kit/fetch/request'
import { listedSourceSchema } from '@/bricks/kit/sources/schema'
import type { Recording } from '@/engine/core'
import type { NamedSource } from '@/engine/workflow/source'
import { findDeparture } from '../compare/compare-responses'

/**
 * Returns the response that a source gave in a past run, preferring one that departs from the confirmed one. A response of several pages
 * has no single text, and is not returned.
 */
export function recordedResponseOf(source: NamedSource, { recorded }: Pick<Recording, 'recorded'>): string | undefined {
  const request = listedSourceSchema.safeParse(source).data?.request
  const settings = request && ({ ...request, headers: {}, expect: 'text' } as const)
  if (!settings || pageLimit(settings) > 1) return undefined
  const { url, body } = buildRequest(settings, {})
  const texts = Object.values(recorded)
    .flat()
    .flatMap(({ request, reply }) => (request.url === url && request.body === body && reply && reply.status < 300 ? reply.body : []))
  return texts.find((text) => findDeparture(source, text)) ?? texts[0]
}
