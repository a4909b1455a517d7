import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { RunRecord } from '../../interfaces'
import type { CaseDeps } from './deps'

/** Loads a run and checks that `owner` owns its deployment, which may be paused or closed. @throws {Fault} `run_unknown`, `act_foreign`. */
export async function loadOwnedRun({ store }: Pick<CaseDeps, 'store'>, owner: Hex, id: Hex): Promise<RunRecord> {
  const run = await store.run(id)
  const deployment = run && (await store.deployment(run.deploymentId))
  if (!run || !deployment) throw await store.unknownRun(id)
  if (deployment.owner === owner) return run
  throw new Fault('act_foreign', 'The run belongs to a deployment of another owner.', {
    remedy: 'Sign in with the account that deployed it.',
  })
}
