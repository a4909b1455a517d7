import type { DeploymentRecallTask } from '../../interfaces'
import type { RuntimeDeps } from '../deps'
import { readStateLostMs } from '../fence/scan-cursor'

/** Returns the field of a task that tells a node when a recovery lost the deployment’s state, if one has. */
export async function stateLossOfTask(
  deps: Pick<RuntimeDeps, 'store'>,
  { id, transfer }: DeploymentRecallTask['deployment'],
): Promise<Pick<DeploymentRecallTask, 'stateLostMs'>> {
  const stateLostMs = transfer ? await readStateLostMs(deps, id) : null
  return stateLostMs === null ? {} : { stateLostMs }
}
