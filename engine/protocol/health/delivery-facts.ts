import type { BundleContent } from '../../workflow/bundle/bundle'
import type { Catalogue } from '../../workflow/compile/resolve'
import { deliveryPolicyOf, type WritePolicy } from '../delivery/policy'
import type { DeploymentTerms } from '../deploy/act'
import { writeSkipsOf } from '../schedule/write-skip'
import type { HealthFacts } from './facts'

const awaitsFinality = ({ nextRunAfter }: WritePolicy): boolean => nextRunAfter === 'final'

/** Returns what health expects of a version’s writes. A feed is judged by its own rule, so it is late while a call makes it wait for finality. */
export function deliveryFactsOf(
  content: BundleContent,
  terms: Pick<DeploymentTerms, 'targets'> & { groupChains: readonly string[] },
  catalogue: Catalogue,
): Pick<HealthFacts, 'targets' | 'awaitsFinality'> {
  const { writes } = deliveryPolicyOf({ content, terms }, catalogue)
  const feeds = writes.filter(({ isFeed }) => isFeed)
  const skips = writeSkipsOf(content, catalogue)
  const descriptions = new Map(content.settlements.map(({ node, feed }) => [node, feed?.description]))
  return {
    awaitsFinality: feeds.length > 0 ? feeds.every(awaitsFinality) : writes.some(awaitsFinality),
    targets: writes.map(({ node, slot, chain, isFeed }) => ({
      node,
      slot,
      chain,
      feed: isFeed ? (descriptions.get(node) ?? '') : null,
      isGrouped: isFeed && terms.groupChains.includes(chain),
      isUnconditional: skips.get(node) === 0,
    })),
  }
}
