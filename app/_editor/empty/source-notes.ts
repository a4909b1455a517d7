import { formatDecimal } from '@/app/_ui/format'
import { formatDuration } from '@/bricks/kit'
import { describeTexts } from '@/bricks/kit/confirmed/describe'
import type { Graph, GraphNode } from '@/engine/core'
import { type ConfirmedSource, defaultMinSources, givesNumber, rangeOf, sourcesIn } from '@/engine/workflow/source'
import { describeDistance, peersOf } from '../source/list/peers'
import { guideSourceTexts as texts } from '../texts/guide-sources'

/** Says which guards a source has, and what it lacks. */
export function describeGuards(source: ConfirmedSource): string {
  const { time, when } = source.confirmed
  const { maxAgeMs, positive } = source.guards
  const range = rangeOf(source.guards)
  const guards = [
    ...(maxAgeMs === undefined ? [] : [texts.maxAge(formatDuration(maxAgeMs))]),
    ...(range ? [texts.range(range.min || '−∞', range.max || '∞', !source.guards.range)] : []),
  ]
  return [
    guards.length > 0 && texts.guards(guards),
    when && texts.onlyWhen(describeTexts(when)),
    maxAgeMs === undefined && (time ? texts.noMaxAge : texts.noTime),
    !range && givesNumber(source) && (positive ? texts.positive : texts.noRange),
  ]
    .filter(Boolean)
    .join(' ')
}

/** Returns how many sources of a Sources brick must answer. */
export const minSourcesIn = ({ config }: GraphNode): number =>
  typeof config.minSources === 'number' ? config.minSources : defaultMinSources(sourcesIn(config).length)

/** Warns if the confirmed responses gave very different values, or if enough sources lack the condition to write without it. */
export function warnAboutSources(graph: Graph, node: GraphNode): string[] {
  const { quotes, ...peers } = peersOf(graph, node)
  const isFar = quotes.some(({ amount }, at) => describeDistance(amount, { ...peers, quotes: quotes.toSpliced(at, 1) }))
  const sources = sourcesIn(node.config)
  const unconditional = sources.filter((source) => !source?.confirmed.when).length
  return [
    ...(isFar ? [texts.farApart(quotes.map(({ amount }) => formatDecimal(amount)).join('; '))] : []),
    ...(unconditional < sources.length && unconditional >= minSourcesIn(node) ? [texts.partialCondition(unconditional)] : []),
  ]
}
