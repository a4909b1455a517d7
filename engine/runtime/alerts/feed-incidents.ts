import type { WatchedDeployment } from '../../adapters/prisma/store'
import type { Incident } from '../../interfaces'
import { describeFailingFeeds } from '../../protocol/health/failing-feeds'
import type { DeploymentHealth } from '../../protocol/health/health-of'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { MIN_FAILING } from './find-incidents'

/** How long a feed may fail before it raises an alert, however few runs that is. */
const MAX_FAILING_MS = 180_000
/** An owner who has chosen a threshold is alerted at the latest this long after the heartbeat. */
const OVERDUE_MS = 600_000

/** Returns the subject of the alert about the feed that the step `node` writes. */
export const feedSubjectOf = (node: string): string => `(feed) ${node}`

/**
 * Returns an incident for each feed that enough runs in a row have left out, or that has failed for so long that it must be stale. Each
 * has a subject of its own, so that a feed which fails for weeks does not hide the next one.
 */
export function feedIncidentsOf(
  { id, alertAfter, failingFeeds: stored }: WatchedDeployment,
  health: DeploymentHealth | undefined,
  nowMs: number,
): Incident[] {
  if (!stored || !health?.failingFeeds) return []
  const staleAfterMs = alertAfter === null ? MAX_FAILING_MS : (health.heartbeatMs ?? Number.POSITIVE_INFINITY) + OVERDUE_MS
  return health.failingFeeds.flatMap((feed) => {
    const { node, description, sinceMs } = feed
    const runs = ownEntryOf(stored.streaks, node)?.runs ?? 0
    if (runs < (alertAfter ?? MIN_FAILING) && nowMs - sinceMs <= staleAfterMs) return []
    return {
      deploymentId: id,
      subject: feedSubjectOf(node),
      code: 'feeds_failing',
      text: `${describeFailingFeeds(feed, 0)} ${stored.reason.replace(/[^.!?]$/, '$&.')}`,
      remedy: stored.remedy,
      overText: `${description} is no longer failing.`,
      mend: null,
      sinceMs,
    }
  })
}
