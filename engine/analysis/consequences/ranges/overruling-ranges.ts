import { loosenRanges } from '../../../../bricks/kit/sources/loosen-ranges'
import type { BundleContent } from '../../../workflow/bundle/bundle'
import { type GraphNode, graphNodeSchema } from '../../../workflow/graph/graph'
import { urlEntriesOf } from '../known-changes'
import { stepsBefore, titleOf } from '../version'
import { comparesProviders, listFeedFloors, ZERO_GUARD } from './feed-floors'
import { describeFall } from './range-warnings'

/** A range that refuses a value although independent sources agree on it. */
export interface OverrulingRange {
  node: string
  title: string
  message: string
}

/** Lists the ranges that overrule independent sources. A range on a single source is left out, because nothing else checks that value. */
export function listOverrulingRanges(content: BundleContent): OverrulingRange[] {
  const found = listFeedFloors(content).flatMap(({ feed, floors }) =>
    floors.flatMap((floor) => {
      const { step, substitute } = floor
      const sources = step.kind === 'observe' ? [step] : stepsBefore(content, step.id).filter(({ kind }) => kind === 'observe')
      const overrules = substitute === undefined && sources.length > 0 && sources.every(comparesProviders)
      return overrules ? { node: step.id, title: titleOf(step), message: describeFall(floor, feed.description) } : []
    }),
  )
  // A source’s range also counts if it only limits a rise, or if the value goes to a call or a message.
  const listed = content.plan.steps.flatMap((step) => {
    const range = urlEntriesOf(step.config.sources)
      .map(({ guards }) => guards.range)
      .find((one) => one?.min || one?.max)
    if (!range || !comparesProviders(step)) return []
    return {
      node: step.id,
      title: titleOf(step),
      message: `A source is excluded outside its range, such as ${range.min || '−∞'} to ${range.max || '∞'}.`,
    }
  })
  return [...new Map([...listed, ...found].map((range) => [range.node, range])).values()]
}

/** Changes the brick of such a range so that it passes what the sources agree on, except zero. */
export function loosenRange(node: GraphNode): GraphNode {
  const config = node.brick === 'bound' ? { ...node.config, min: ZERO_GUARD, max: '' } : loosenRanges(node.config)
  return { ...node, config: graphNodeSchema.shape.config.parse(config) }
}
