import { isOpenAt } from '../../../bricks/kit/hours/schedule'
import type { AlertRecord, WatchedDeployment } from '../../adapters/prisma/store'
import { intermittentOutputsOf } from '../../protocol/evaluate/availability'
import { feedSubjectOf } from '../../protocol/health/findings/run-problems'
import { SECOND_SUBJECT } from '../../protocol/health/findings/separate-faults'
import type { DeploymentHealth } from '../../protocol/health/health-of'
import { loadBundle } from '../../workflow/bundle/migrate-bundle'
import type { HealthDeps } from '../health/checks/check'

/**
 * Whether an incident may have ended only because nothing tests it now. For example, sources that are closed or waiting must give a value
 * first, so that a broken feed does not recover at every close.
 */
export async function isRecoveryUnproven(
  deps: HealthDeps,
  { bundleId, failing, failingFeeds }: WatchedDeployment,
  health: DeploymentHealth | undefined,
  alert: AlertRecord,
): Promise<boolean> {
  if (alert.state !== 'over') return false
  // A message that was given up is no longer retried either.
  if (alert.code === 'effect_retrying') return failing !== null
  // A chain that was removed is no longer checked.
  if (health?.findings.some(({ cause, chain }) => cause === 'chain_removed' && alert.subject.endsWith(` ${chain}`))) return true
  if (!health?.availability) return false
  const { content } = loadBundle(await deps.store.bundleText(bundleId), deps.catalogue, bundleId)
  const outputs = intermittentOutputsOf(content.plan.steps, deps.catalogue)
  return health.availability.some(({ node, state }) => {
    const schedule = outputs.get(node)?.schedule
    // Closed sources are not requested, so they cannot have caused an incident.
    if (!schedule || !isOpenAt(schedule, alert.sinceMs) || !['', SECOND_SUBJECT, feedSubjectOf(node)].includes(alert.subject)) return false
    return state !== 'open' || health.staleSinceMs !== null || failing !== null || Boolean(failingFeeds?.nodes.includes(node))
  })
}
