import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import { type SignedAct, startsRun } from '../../../protocol/deploy/act'
import { deploymentIdOf } from '../../../protocol/deploy/deployment-id'
import { verifyAct } from '../../../protocol/deploy/verify-act'
import { bindNonce } from '../check-acts'
import type { NodeDeps } from '../deps'
import { type JournalDeps, newestTransfer, recordTransfer } from './home'

/**
 * Records an owner’s act that reached a node by another way than its installation, such as a pause that the installation hides. Returns the
 * deployment’s id, and whether the act is now the newest that the node knows.
 * @throws {Fault} `act_unfit`, `act_foreign`, `act_altered`, `deployment_unknown`, `deployment_moved`, `task_refused`.
 */
export async function notifyNodeOfAct(
  signed: SignedAct,
  deps: JournalDeps & Pick<NodeDeps, 'recover'>,
): Promise<{ deployment: Hex; isNewest: boolean }> {
  const { act, signature } = signed
  const { address } = deps.node.signer
  if (startsRun(act))
    throw new Fault('act_unfit', 'This signed action only starts a run.', { remedy: 'Use a pause, resume, close, upgrade or transfer.' })
  const deployment = act.action === 'deploy' ? deploymentIdOf(act) : act.deployment
  // Only an act that was verified with the deployment’s id shows who owns it.
  const known = await deps.journal.newestAct(deployment, address)
  if (!known)
    throw new Fault('deployment_unknown', `This node has never served the deployment ${deployment}.`, {
      remedy: 'To keep it from doing so, remove its owner from policy.json.',
    })
  if (known.act.owner !== act.owner)
    throw new Fault('act_foreign', 'The deployment belongs to another owner.', { remedy: 'Ask its owner for the signed action.' })
  const transfer = await newestTransfer(deployment, deps)
  const isSuperseded = transfer !== undefined && act.nonce < transfer.act.nonce
  const instance = isSuperseded || act.action === 'transfer' ? act.instance : (transfer ?? known).act.instance
  await verifyAct(signed, { instance, recover: deps.recover })
  if (isSuperseded) return { deployment, isNewest: false }
  if (act.action === 'transfer') await recordTransfer({ act, signature }, deps)
  await bindNonce(deployment, address, signed, deps)
  const presentedNonces = { act: act.nonce, terms: 'terms' in act ? act.nonce : 0 }
  const seen = await deps.journal.see(deployment, address, presentedNonces, deps.clock.nowMs())
  return { deployment, isNewest: seen.act === act.nonce }
}
