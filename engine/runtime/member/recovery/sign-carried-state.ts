import type { Hex } from 'viem'
import type { DeploymentRecallTask } from '../../../interfaces'
import { OUTCOME_SLOT } from '../../../protocol/attest/attestation'
import { carriedOutcomeOf } from '../../../protocol/attest/carried-state'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { stateHash } from '../../../protocol/observe/witness'
import { bindNonce } from '../check-acts'
import type { NodeDeps } from '../deps'
import { refuse } from '../refuse'
import { verifyTerms } from '../verify-terms'

/**
 * Signs the state that simulated workers have left. A node cannot verify it, so it needs the owner’s consent, and signs one state for each
 * consent. Once it has a state, it signs no other.
 * @throws {Fault} `task_refused`.
 */
export async function signCarriedState(
  deployment: DeploymentRecallTask['deployment'],
  { signedAct, ...state }: NonNullable<DeploymentRecallTask['carry']>,
  deps: NodeDeps,
): Promise<Hex> {
  const { journal, clock } = deps
  const { signer } = deps.node
  const { nonce } = signedAct.act
  const terms = await verifyTerms(signedAct, deployment, deps, true)
  if (!terms.carriesState || !operatorsOf(terms)?.some(({ address }) => address === signer.address))
    throw refuse('The owner has not signed that this operator takes over the state of simulated workers.')
  await bindNonce(deployment.id, signer.address, signedAct, deps)
  const last = await journal.latestStateEntry(deployment.id, signer.address)
  const isSame = last?.termsNonce === nonce && last.stateHash === stateHash(state.version, state.values)
  if (last && !isSame && (last.version > 0 || last.run)) throw refuse(`This node has already used state version ${last.version}.`)
  const { run, digest } = carriedOutcomeOf(deployment.id, nonce, state)
  const signature = signer.sign(digest)
  const { bound } = await journal.sign(run, signer.address, digest, [{ slot: OUTCOME_SLOT, digest, signature }], clock.nowMs())
  if (bound !== digest) throw refuse('This node has already taken over another state from the simulated workers.')
  return signature
}
