import type { FeedChange } from '@/app/_schemas'
import { listFeedChanges } from '@/engine/analysis/consequences'
import { resolveTargets } from '@/engine/server'
import type { BundleWithTargets } from './compare-bundles'

type Chains = Parameters<typeof resolveTargets>[3]

/**
 * The feeds of two versions of a deployment, side by side. A feed’s address follows from its deployment, its brick, its decimals and its
 * description, and in the second generation from its first controller and its history. A version that changes one of these writes to
 * another feed, and the old one is no longer updated.
 */
export function compareFeeds(before: BundleWithTargets, after: BundleWithTargets, deployment: `0x${string}`, chains: Chains): FeedChange[] {
  const names = [...chains].map(([id, { settings }]) => ({ id, name: settings.name }))
  return listFeedChanges(before, after, names, (point, target, terms) => {
    // The old version may name a chain that was removed from the installation. Its feeds get no addresses.
    if (!chains.has(target.chain)) return undefined
    const resolved = resolveTargets({ settlements: [point] }, { ...terms, targets: { [point.node]: [target] } }, deployment, chains)
    return resolved[point.node]?.[0]?.receiver
  })
}
