import { isOpenAt } from '../../../bricks/kit/hours/schedule'
import type { AlertRecord, WatchedDeployment } from '../../adapters/prisma/store'
import { intermittentOutputsOf } from '../../protocol/evaluate/availability'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { assessDeployments, type HealthDeps } from '../health/assess-deployments'
import { feedSubjectOf } from './feed-incidents'

/**
 * Whether an incident may have ended only because its sources are closed or waiting. Its recovery is announced once they have given a value,
 * so that a broken feed does not recover at every close.
 */
export async function isRecoveryUnproven(deps: HealthDeps, watched: WatchedDeployment, alert: AlertRecord): Promise<boolean> {
  if (alert.state !== 'over') return false
  const { id, bundleId, failing, failingFeeds } = watched
  const health = (await assessDeployments(deps, { ids: [id], isEngineUp: true })).get(id)
  if (!health?.availability) return false
  const { content } = readBundle(await deps.store.bundleText(bundleId), bundleId)
  const outputs = intermittentOutputsOf(content.plan.steps, deps.catalogue)
  return health.availability.some(({ node, state }) => {
    const schedule = outputs.get(node)?.schedule
    // Closed sources are not requested, so they cannot have caused an incident.
    if (!schedule || !isOpenAt(schedule, alert.sinceMs) || !['', feedSubjectOf(node)].includes(alert.subject)) return false
    return state !== 'open' || health.staleSinceMs !== null || Boolean(failing ?? ownEntryOf(failingFeeds?.streaks ?? {}, node))
  })
}
