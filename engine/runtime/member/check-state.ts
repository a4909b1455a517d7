import type { MemberTask } from '../../interfaces'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { outcomeDigestOf } from '../../protocol/attest/evaluate-tail'
import { quorumOfTerms, termsNonceOf } from '../../protocol/deploy/terms'
import { stateHash } from '../../protocol/observe/witness'
import { committeeOfState } from './check-committee'
import type { MemberDeps } from './deps'
import { refuse } from './refuse'
import { verifyTerms } from './verify-terms'

/** Verifies that a quorum of the run that wrote the task’s state snapshot has signed it. Version 0 has no signatures and must be empty. */
export async function checkState({ state, deployment, prepared, signedAct }: MemberTask, deps: MemberDeps): Promise<void> {
  if (state.version !== prepared.stateVersion) throw refuse('The state is not of the version that the run started from.')
  if (state.version === 0) {
    if (Object.keys(state.values).length > 0) throw refuse('State version 0 is not empty.')
    return
  }
  const { proof } = state
  if (!proof) throw refuse('The state comes without signatures.')
  const { run, kind, effects, attestations } = proof
  const terms = await verifyTerms(proof.signedAct, deployment, deps, true)
  if (proof.signedAct.act.nonce > signedAct.act.nonce) throw refuse('The state was signed under newer terms than this run’s.')
  const members = new Set(await committeeOfState(proof, terms, deployment.id, deps))
  const termsNonce = termsNonceOf(proof.signedAct.act)
  const outcome = {
    deployment: deployment.id,
    run,
    kind,
    stateVersion: state.version,
    stateHash: stateHash(state.version, state.values),
    ...(termsNonce === undefined ? {} : { termsNonce }),
  }
  // Accept the outcome digest with or without effects: both commit to this exact state, which is all that is verified here.
  const digests = [outcomeDigestOf(outcome), ...(effects ? [outcomeDigestOf({ ...outcome, effects })] : [])]
  const signers = attestations.flatMap(({ slot, signature }) =>
    slot === OUTCOME_SLOT ? digests.flatMap((digest) => deps.recover(digest, signature) ?? []).filter((signer) => members.has(signer)) : [],
  )
  const { q } = quorumOfTerms(terms)
  if (new Set(signers).size < q) throw refuse(`Only ${new Set(signers).size} of ${q} members signed the state.`)
}
