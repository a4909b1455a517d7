import { hostOf } from '../../../bricks/kit'
import { fieldName } from '../../../bricks/kit/confirmed/describe'
import { createSketch } from '../../importers/sketch'
import type { Catalogue } from '../../workflow/compile/catalogue'
import type { Graph } from '../../workflow/graph/graph'
import { type ConfirmedSource, drawCondition, drawMedianOfSources, drawSource, sharingFetch } from '../../workflow/source'

/**
 * Draws a workflow that writes a guarded source, or the median of several, to a feed at an interval. `when` is a condition of the first
 * source that is read apart from its value.
 */
export function drawFeed(
  [first, ...others]: readonly [ConfirmedSource, ...ConfirmedSource[]],
  { everyMs, minSources, when }: { everyMs: number; minSources: number | undefined; when?: Record<string, string> | undefined },
  catalogue: Catalogue,
): Graph {
  const { add, finish } = createSketch(catalogue)
  const run = add('interval', { everyMs }).port('run')
  const addToFirst = sharingFetch(add)
  const draw = (source: ConfirmedSource) => drawSource(add, run, source).value
  const value = drawMedianOfSources(add, [drawSource(addToFirst, run, first).value, ...others.map(draw)], minSources)
  const agreed = add(first.confirmed.when ? 'identical' : 'median', {}, { value }).port('value')
  let present = first.confirmed.when ? add('when-present', {}, { value: agreed }).port('value') : agreed
  if (when) {
    const condition = add('identical', {}, { value: drawCondition(addToFirst, run, first, when).value }).port('value')
    present = add('when-present', { waitFor: 'condition' }, { value: agreed, condition }).port('value')
  }
  const name = `${fieldName(first.confirmed.value.path)} from ${others.length > 0 ? `${others.length + 1} sources` : hostOf(String(first.request.url))}`
  add('feed-write', { description: name.slice(0, 64).toWellFormed() }, { value: present })
  return finish(name)
}
