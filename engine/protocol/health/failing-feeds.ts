import type { BundleContent } from '../../workflow/bundle/bundle'
import { ownEntryOf } from '../../workflow/graph/of-node'

/** Consecutive runs that failed, and when the first of them ended. */
export interface Streak {
  runs: number
  sinceMs: number
}

/** A feed that runs have left out while the workflow’s other feeds went on. `node` is the id of the brick that writes it. */
export interface FailingFeed {
  node: string
  description: string
  sinceMs: number
}

/** A feed that the last run left out, with the number of consecutive runs that did. */
export type FeedStreak = FailingFeed & Streak

/** Names the feeds of `streaks`, the longest failing first. A feed that the running version does not write is left out. */
export const feedStreaksOf = (settlements: BundleContent['settlements'], streaks: Readonly<Record<string, Streak>>): FeedStreak[] =>
  settlements
    .flatMap(({ node, feed }) => {
      const streak = ownEntryOf(streaks, node)
      return feed && streak ? { node, description: feed.description, ...streak } : []
    })
    .sort((a, b) => a.sinceMs - b.sinceMs)

/** Names a feed, and counts the `others` that fail too. A feed’s description is on its chain, so the sentence may be public. */
export const describeFailingFeeds = ({ description }: FailingFeed, others: number): string =>
  `${description} ${others === 0 ? 'is' : `and ${others} more ${others === 1 ? 'feed' : 'feeds'} are`} not being updated.`
