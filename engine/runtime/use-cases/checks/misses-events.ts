import type { DeploymentRecord } from '../../../interfaces'
import type { CaseDeps } from '../deps'
import { versionStart } from '../version-start'

/** Whether a deployment is paused and watches chain events. The next block replaces a missed block or reading, but not a missed event. */
export async function missesEvents(deps: CaseDeps, deployment: DeploymentRecord | null): Promise<boolean> {
  if (deployment?.status !== 'paused') return false
  const kind = (await versionStart(deps, deployment.id, deployment.version)).trigger?.watch?.kind
  return kind === 'event' || kind === 'substrate-event'
}
