import { hostOf, truncate } from '../../../bricks/kit'
import { fieldName } from '../../../bricks/kit/confirmed/describe'
import { MAX_NAME_LENGTH } from '../../../bricks/kit/sources/limits'
import { createSketch } from '../../importers/sketch'
import type { Catalogue } from '../../workflow/compile/catalogue'
import type { Graph, GraphNode } from '../../workflow/graph/graph'
import { type ConfirmedSource, drawSource, drawSources, placeProposedRange } from '../../workflow/source'
import type { FeedRecipe } from '../../workflow/source/recipe/feed-recipe'

/** `settings` are those of the Sources brick, besides its name and its list. */
export interface FeedOptions {
  /** Replaces the recipe’s interval. */
  everyMs?: number | undefined
  /** Whether a market price gets its own recipe. Released calls draw it like any other number. */
  recipe?: boolean | undefined
  name: string | undefined
  settings: GraphNode['config']
}

/** The id of the Sources brick in a feed that is drawn here. */
export const FEED_SOURCES = 'sources'

/**
 * Draws a workflow that writes the median of its sources to a feed, by a recipe. A final result has one source, and must be identical. A
 * feed with a pair is named after it, and may start without URLs.
 */
export function drawFeed(
  sources: readonly ConfirmedSource[],
  { everyMs: typedMs, name: given, settings, isFinal }: FeedOptions & { isFinal: boolean },
  { deviation, median, ...recipe }: FeedRecipe,
  catalogue: Catalogue,
): Graph {
  const { add, finish } = createSketch(catalogue)
  const everyMs = typedMs ?? recipe.everyMs
  const run = add('interval', { everyMs }).port('run')
  const [first, second] = sources
  const name = given ?? (typeof settings.pair === 'string' ? settings.pair.replace('/', ' / ') : undefined)
  const field = fieldName(first?.confirmed.value.path ?? '')
  const title = name ?? `${field} from ${second ? `${sources.length} sources` : hostOf(String(first?.request.url))}`
  const feed = { description: title.slice(0, MAX_NAME_LENGTH).toWellFormed() }
  if (isFinal && first) {
    const agreed = add('identical', {}, { value: drawSource(add, run, first).value }).port('value')
    add('feed-write', feed, { value: add('when-present', {}, { value: agreed }).port('value') })
    return finish(title)
  }
  const read = drawSources(add, run, sources, { name: name ?? truncate(field, MAX_NAME_LENGTH), ...settings })
  const value = add('median', { ...median }, { value: read.value }).port('value')
  // If runs are a heartbeat apart, each of them writes anyway.
  const gate = deviation && everyMs < deviation.heartbeatMs ? add('deviation', { ...deviation }, { value }) : undefined
  add('feed-write', feed, gate ? { value: gate.port('value'), run: gate.port('pass') } : { value })
  return placeProposedRange(finish(title), read.reader)
}
