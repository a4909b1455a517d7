import { formatDuration } from '@/bricks/kit'
import { describeSelection } from '@/bricks/kit/confirmed/describe'
import type { Graph } from '@/engine/core'
import { type ConfirmedSource, choicesOf, findReader, MAX_SOURCES, proposeSource } from '@/engine/workflow/source'
import { sampleOf } from '../source/samples'
import { guideSourceTexts as texts } from '../texts/guide-sources'
import type { FoundSource, FoundSources } from './find-sources'

/** Sources count as far apart if the highest exceeds the lowest by this share. Honest prices are closer, and two currencies rarely are. */
const MAX_SPREAD = 0.05

/** Whether another source can join the median: the value is a live number, and Merge has an input left. */
export const canAddSource = ({ agreement, values }: FoundSources): boolean => agreement.brick !== 'identical' && values.length < MAX_SOURCES

/** Names a source by its host and the field that is read. */
export const nameSource = ({ fetch, confirmed }: FoundSource): string =>
  texts.source(/\/\/([^/?#]*@)?([^/?#]+)/.exec(String(fetch.config.url))?.[2] ?? fetch.id, describeSelection(confirmed))

/** Says which guards a source has, and what it lacks. */
export function describeGuards({ confirmed, after }: FoundSource): string {
  const [maxAge, bound] = ['max-age', 'bound'].map((id) => after.find(({ brick, disabled }) => brick === id && !disabled)?.config)
  const guards = [
    ...(typeof maxAge?.maxAgeMs === 'number' ? [texts.maxAge(formatDuration(maxAge.maxAgeMs))] : []),
    ...(bound ? [texts.range(String(bound.min ?? '0') || '−∞', String(bound.max ?? '') || '∞')] : []),
  ]
  // A result that waits for a condition does not go stale.
  const age = maxAge || confirmed.when ? '' : confirmed.time ? texts.noMaxAge : texts.noTime
  const range = bound || confirmed.value.as !== 'decimal' ? '' : texts.noRange
  const median = confirmed.value.as === 'decimal' ? '' : texts.noMedian
  return [guards.length > 0 ? texts.guards(guards) : '', age, range, median].filter(Boolean).join(' ')
}

/** Warns if the confirmed responses gave very different values. `samples` may have those that were too large to store in the graph. */
export function findSpread(graph: Graph, { sources }: FoundSources, samples: ReadonlyMap<string, string> = new Map()): string | undefined {
  const values = sources.length > 1 ? sources.flatMap((source) => sampledValue(graph, source, samples) ?? []) : []
  const [low, high] = [Math.min(...values.map(Number)), Math.max(...values.map(Number))]
  return high - low > MAX_SPREAD * Math.min(Math.abs(low), Math.abs(high)) ? texts.farApart(values.join(', ')) : undefined
}

const KEEPS_VALUE = ['list', 'max-age', 'bound', 'when-present']

/** The number in a source’s confirmed response, unless the user has added a brick that converts it. */
function sampledValue(graph: Graph, { reader, confirmed, after }: FoundSource, samples: ReadonlyMap<string, string>): string | undefined {
  const [sample, found] = [sampleOf(graph, reader.id) ?? samples.get(reader.id), findReader(graph, reader.id)]
  if (sample === undefined || !found || after.some(({ brick }) => !KEEPS_VALUE.includes(brick))) return undefined
  const { result } = proposeSource(
    sample,
    { format: found.format, ...choicesOf(confirmed) },
    { nowMs: Date.now(), combine: found.list?.combine },
  )
  return typeof result?.value === 'string' ? result.value : undefined
}

/** Says why a confirmed source cannot join the earlier ones. */
export function refuseSource({ confirmed }: ConfirmedSource, earlier: FoundSources | undefined): string | undefined {
  if (!earlier) return undefined
  const { as, unit } = confirmed.value
  if (as !== 'decimal') return texts.notNumber
  const other = earlier.sources.map((source) => source.confirmed.value.unit).find((each) => each && unit && each !== unit)
  return unit && other ? texts.otherUnit(unit, other) : undefined
}
