import { Fault } from '../../../../bricks/kit'
import type { SignedAct, TermsAct } from '../act'
import { deploymentIdOf } from '../deployment-id'
import { verifyAct } from '../verify-act'
import { authorize, type DeploymentKeys, verifyKeyChanges } from './authorize'

/**
 * Verifies what an installation presents as a deployment’s newest version, and returns its act. The act must be signed by the deployment’s
 * owner, have the approvals that it needed, and not precede a key change.
 * @throws {Fault} `act_unfit`, and those of `verifyAct` and `authorize`.
 */
export async function verifyNewestVersion(signed: SignedAct, deployment: DeploymentKeys & { id: string }): Promise<TermsAct> {
  const { act } = signed
  const { id, owner, keyChanges } = deployment
  const isOwn = act.owner === owner && (act.action === 'deploy' ? deploymentIdOf(act) : act.deployment) === id
  if (!('terms' in act) || !isOwn || act.nonce < (keyChanges?.at(-1)?.act.nonce ?? 0))
    throw new Fault('act_unfit', `Action ${act.nonce} is not the newest version of the deployment ${id}.`, {
      remedy: 'Reload the deployment.',
    })
  await verifyAct(signed)
  await verifyKeyChanges(deployment)
  await authorize(signed, deployment)
  return act
}
