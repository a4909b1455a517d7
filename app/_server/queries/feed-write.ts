import type { Hex } from 'viem'
import { type BundleContent, type DeploymentTerms, type FeedReport, storedFeedWrites } from '@/engine/core'
import { type GroupedFeed, groupedFeedsOf } from '@/engine/server'
import { withDecimals } from './feed-state'

/** Each settle step has this many consecutive slot numbers for its targets. */
export const SLOTS_PER_STEP = 256

/** The feeds of one version of a deployment. */
export interface VersionFeeds {
  /** Returns the feeds, by address, of the group that the report in a slot goes to. Returns undefined for any other report. */
  groupAt(slot: number): ReadonlyMap<string, GroupedFeed> | undefined
  /** Returns the values that a delivered report has put into feeds. Other calls, and values that a feed did not store, are left out. */
  written(report: FeedReport & { slot: number }): { node: string; address: string; decimals: number; description: string; amount: string }[]
}

/** Relates a version’s reports to its feeds. A group’s report has the slot of one feed, whichever feeds it writes. */
export function versionFeedsOf(
  deployment: Hex,
  settlements: BundleContent['settlements'],
  terms: Pick<DeploymentTerms, 'targets' | 'chains'>,
): VersionFeeds {
  const grouped = groupedFeedsOf(settlements, terms, deployment)
  const groups = new Map<string, Map<string, GroupedFeed>>()
  for (const feed of grouped) groups.set(feed.chain, (groups.get(feed.chain) ?? new Map()).set(feed.address, feed))
  const bySlot = new Map(grouped.map(({ slot, chain }) => [slot, groups.get(chain)]))
  return {
    groupAt: (slot) => bySlot.get(slot),
    written(report) {
      const group = bySlot.get(report.slot)
      const point = settlements.find(({ slot }) => slot === Math.floor(report.slot / SLOTS_PER_STEP))
      if (!point?.feed) return []
      const direct = { node: point.node, ...point.feed }
      return storedFeedWrites(report).flatMap(({ feed: address, answer }) => {
        const feed = group ? group.get(address) : direct
        if (!feed) return []
        const { node, decimals, description } = feed
        return [{ node, address, decimals, description, amount: withDecimals(answer, decimals) }]
      })
    },
  }
}
