import { sourcesConfig } from '../../../bricks/kit/sources/schema'
import { areFarApart } from '../../importers/sentence/sources/compare'
import type { GraphNode } from '../../workflow/graph/graph'
import { describeFarValue, type NamedValue } from '../../workflow/source/entries/far-values'
import type { Review } from './print-review'
import type { SourceArgument } from './read-arguments'

/** Says why the sources of a median may not measure the same thing. Values may be far apart if the user has set the range of both. */
export function findMismatch(reviews: readonly Review[], sources: readonly SourceArgument[]): string | undefined {
  const all = reviews.map(({ name, proposal, guards }, at) => ({
    name,
    value: proposal.result?.value,
    unit: proposal.confirmed?.value.unit,
    range: guards.range ?? proposal.guards.range,
    isChosen: 'range' in (sources[at]?.guards ?? {}),
  }))
  for (const [at, b] of all.entries())
    for (const a of all.slice(0, at)) {
      if (a.unit && b.unit && a.unit !== b.unit)
        return `The value of ${a.name} is in ${a.unit}, but that of ${b.name} is in ${b.unit}. Choose another value or source, or correct --unit.`
      if (areFarApart(a, b) && !(a.isChosen && b.isChosen))
        return `The values of ${a.name} (${a.value}) and ${b.name} (${b.value}) are far apart, so they may differ in their unit. Choose another value or source. To keep both, put --range MIN..MAX before the first source.`
    }
  return undefined
}

/** Adds a doubt to a review whose value is far from those of the other sources. `settings` are those of their Sources brick. */
export function withSpreadDoubt(review: Review, others: readonly NamedValue[], settings: GraphNode['config']): Review {
  const { proposal } = review
  const spread = sourcesConfig.safeParse({ ...settings, sources: [] }).data
  const far = describeFarValue({ name: 'this source', value: proposal.result?.value }, others, spread)
  const advice = 'Check that it is the same thing in the same unit. If such a difference is normal, raise “Max spread” (--max-spread).'
  return far ? { ...review, proposal: { ...proposal, doubts: [...proposal.doubts, `${far} ${advice}`] } } : review
}
