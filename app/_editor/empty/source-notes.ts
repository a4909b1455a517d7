import { formatDecimal } from '@/app/_ui/format'
import { formatDuration } from '@/bricks/kit'
import { describeSelection, describeTexts } from '@/bricks/kit/confirmed/describe'
import { describeEntry } from '@/bricks/kit/sources/describe-entry'
import { isPoolEntry, isRateEntry } from '@/bricks/kit/sources/entry-traits'
import { minSourcesOfNode } from '@/bricks/kit/sources/node-minimum'
import type { PriceEntry } from '@/bricks/kit/sources/price-entries'
import { sourceEntrySchema } from '@/bricks/kit/sources/schema'
import { type Graph, type GraphNode, valueAt, visible } from '@/engine/core'
import { type ConfirmedSource, defaultMinSources, givesNumber, rangeOf, sourcesIn } from '@/engine/workflow/source'
import { describeDistance, peersOf } from '../source/list/peers'
import { readPriceEntry } from '../source/list/price-entry'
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

/** Says which guard a pool, a rate, a market or a feed has. */
function describePriceGuards(entry: PriceEntry): string {
  if (isPoolEntry(entry)) return texts.minDepth(formatDecimal(entry.minDepth), visible(entry.quoteToken.symbol))
  return entry.kind === 'rate' ? texts.growth(entry.margin, entry.yearlyGrowth) : texts.fresh(formatDuration(entry.maxAgeMs))
}

/** Returns a heading and the guards for each entry of a Sources brick, or undefined for an invalid one. */
export function describeSources(settings: GraphNode['config']): ({ heading: string; guards: string } | undefined)[] {
  return sourcesIn(settings).map((source, at) => {
    if (source) {
      const selection = describeSelection(source.confirmed)
      return { heading: texts.source(source.name, source.invert ? `1 / ${selection}` : selection), guards: describeGuards(source) }
    }
    const { entry, invalid } = readPriceEntry(valueAt(settings, ['sources', at])) ?? {}
    return entry && !invalid?.length
      ? { heading: texts.source(entry.name, describeEntry(entry)), guards: describePriceGuards(entry) }
      : undefined
  })
}

/** Returns how many sources must be compared with each other. The rates of a mixed list are compared apart. */
export function countCompared({ config }: GraphNode): number {
  const entries = sourcesIn(config).map((_, at) => readPriceEntry(valueAt(config, ['sources', at]))?.entry)
  return entries.filter((entry) => !entry || !isRateEntry(entry)).length || entries.length
}

/** Returns how many sources of a Sources brick must answer. */
export function minSourcesIn(node: GraphNode): number {
  if (typeof node.config.minSources === 'number') return node.config.minSources
  const entries = sourceEntrySchema.array().safeParse(node.config.sources).data
  return entries ? minSourcesOfNode(node, entries) : defaultMinSources(countCompared(node))
}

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
