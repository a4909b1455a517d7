import type { BundleContent } from '../../workflow/bundle/bundle'
import { feedNameWarnings } from './feed-name-warnings'
import { listFeedFloors } from './ranges/feed-floors'
import { listOverrulingRanges } from './ranges/overruling-ranges'
import { describeFall } from './ranges/range-warnings'

/**
 * Lists what can make a running price feed wrong, and what no upgrade of a brick repairs: a name that contradicts the value, and a Bound
 * after sources that are not compared. Only feeds that are named after a pair count as prices, because a Bound suits most other numbers.
 */
export function runningFeedWarnings(content: BundleContent): { code: string; message: string; remedy: string }[] {
  const overruling = new Set(listOverrulingRanges(content).map(({ node }) => node))
  const [fall] = listFeedFloors(content).flatMap(({ feed, floors }) => {
    const floor = floors.find(({ step }) => step.kind !== 'observe' && !overruling.has(step.id))
    return floor && /\/ ?[A-Z]{3,}/.test(feed.description) ? describeFall(floor, feed.description) : []
  })
  const remedy =
    'Replace the Bound with a Jump limit after the agreement, which holds such a value until you release it. The feed keeps its address.'
  return [
    ...feedNameWarnings(content).map(({ code, message, remedy }) => ({ code, message, remedy })),
    ...(fall ? [{ code: 'range_stops_feed', message: fall, remedy }] : []),
  ]
}
