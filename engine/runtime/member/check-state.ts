import type { MemberTask, Prepared, StateProof } from '../../interfaces'
import { type Attestation, OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { outcomeDigestOf } from '../../protocol/attest/evaluate-tail'
import { quorumOfTerms, termsNonceOf } from '../../protocol/deploy/terms'
import { stateHash } from '../../protocol/observe/witness'
import { committeeOfState } from './check-committee'
import type { MemberDeps } from './deps'
import { refuse } from './refuse'
import { verifyTerms } from './verify-terms'

/** The parts of a task that concern its state. */
export type StateTask = Pick<MemberTask, 'deployment' | 'signedAct' | 'state'>

/**
 * Verifies that a quorum of the run that wrote the task’s state snapshot has signed it. Version 0 has no signatures and must be empty.
 * Returns the state with only the signatures that count, each under its real signer’s address.
 */
export async function checkState(
  { state, deployment, prepared, signedAct }: StateTask & { prepared: Pick<Prepared, 'stateVersion'> },
  deps: MemberDeps,
): Promise<StateProof> {
  if (state.version !== prepared.stateVersion) throw refuse('The state is not of the version that the run started from.')
  if (state.version === 0) {
    if (Object.keys(state.values).length > 0) throw refuse('State version 0 is not empty.')
    return { version: 0, values: {}, run: null, proof: null }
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
  const signed = new Map<string, Attestation>()
  for (const { slot, signature } of attestations)
    for (const digest of slot === OUTCOME_SLOT ? digests : []) {
      const worker = deps.recover(digest, signature)
      if (worker && members.has(worker)) signed.set(worker, { run, worker, slot, digest, signature })
    }
  const { q } = quorumOfTerms(terms)
  if (signed.size < q) throw refuse(`Only ${signed.size} of ${q} members signed the state.`)
  return { ...state, run, proof: { ...proof, attestations: [...signed.values()] } }
}
