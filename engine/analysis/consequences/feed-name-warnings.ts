import type { BundleContent } from '../../workflow/bundle/bundle'
import { compareName } from '../../workflow/compile/feed-names/compare-name'
import { tracePairs } from '../../workflow/compile/feed-names/trace-pairs'
import type { VersionWarning } from './consequence'
import { wiredBrickOf } from './version'

const MAX_NAMED = 5

/** Asks for one confirmation of all feeds whose names contradict their values. It reads the bundle, because that is what is signed. */
export function feedNameWarnings({ plan, types, settlements }: Pick<BundleContent, 'plan' | 'types' | 'settlements'>): VersionWarning[] {
  const steps = new Map(plan.steps.map((step) => [step.id, step]))
  const pairAt = tracePairs(
    (id) => wiredBrickOf(steps.get(id)),
    ({ node, port }) => types[`${node}.${port}`],
  )
  const found = settlements.flatMap(
    ({ node, feed }) => (feed && compareName(feed.description, pairAt(steps.get(node)?.inputs.value))?.message) ?? [],
  )
  if (found.length === 0) return []
  const total = found.length > MAX_NAMED ? ` In all, ${found.length} feeds have this problem.` : ''
  return [
    {
      code: 'feed_name_differs',
      message: `${found.slice(0, MAX_NAMED).join(' ')}${total} Consumers that trust the name will use a wrong price.`,
      remedy:
        'Change the value with Convert, or correct the source or the description. A new description gives a running feed a new address.',
      needsConfirmation: true,
    },
  ]
}
