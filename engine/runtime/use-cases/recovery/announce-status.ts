import type { Hex } from 'viem'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { deploymentOfTask, loadVersion } from '../../runs/load'
import type { RecallDeps } from './recall-owner'

/**
 * Tells a deployment’s nodes of a pause, resume or close at once. The engine’s copy loop does so reliably, but the web process accepts these
 * acts while no engine runs, and a recovery must not restart a closed deployment. It is best effort, and never rejects.
 */
export async function announceStatus(deps: RecallDeps, id: Hex): Promise<void> {
  const announce = async () => {
    const [record, newestAct] = await Promise.all([deps.store.deployment(id), deps.store.newestAct(id)])
    if (!record?.founders || !newestAct) return
    const loaded = await loadVersion(deps, id, record.version)
    const task = { deployment: await deploymentOfTask(deps, loaded), signedAct: loaded.version.signedAct, newestAct }
    await Promise.allSettled((operatorsOf(loaded.terms) ?? []).map(({ address }) => deps.nodes.recall({ ...task, worker: { address } })))
  }
  await announce().catch(() => {})
}
