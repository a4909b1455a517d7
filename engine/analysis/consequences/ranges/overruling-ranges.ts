import { loosenRanges } from '../../../../bricks/kit/sources/loosen-ranges'
import type { BundleContent } from '../../../workflow/bundle/bundle'
import { type GraphNode, graphNodeSchema } from '../../../workflow/graph/graph'
import { stepsBefore, titleOf } from '../version'
import { comparesProviders, listFeedFloors, ZERO_GUARD } from './feed-floors'
import { describeFall } from './range-warnings'

/** A range that stops a feed although independent sources agree on the value. */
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
  return [...new Map(found.map((range) => [range.node, range])).values()]
}

/** Changes the brick of such a range so that it passes what the sources agree on, except zero. Sources must have version 2 or later. */
export function loosenRange(node: GraphNode): GraphNode {
  const config = node.brick === 'bound' ? { ...node.config, min: ZERO_GUARD, max: '' } : loosenRanges(node.config)
  return { ...node, config: graphNodeSchema.shape.config.parse(config) }
}
