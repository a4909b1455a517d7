import type { Prepared, StateProof } from '../../interfaces'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { effectsHash, outcomeDigestOf } from '../../protocol/attest/evaluate-tail'
import { termsNonceOf } from '../../protocol/deploy/terms'
import { stateHash } from '../../protocol/observe/witness'
import type { RuntimeDeps } from '../deps'
import { type LoadedVersion, loadVersion } from '../runs/load'
import { loadState, type StateLocation } from '../runs/state'
import { drawForEpoch, loadSeal, type SealDeps } from './draw'

/** Returns the inputs of a run’s committee draw, or null for named operators. */
export async function drawOf(
  deps: SealDeps,
  { deployment, terms }: Pick<LoadedVersion, 'deployment' | 'terms'>,
  epoch: number,
  prepared: Prepared,
) {
  const { committee } = terms
  return 'operators' in committee
    ? null
    : drawForEpoch(deps, await loadSeal(deps, epoch, prepared.randomness), committee, deployment.id).draw
}

/** Loads the state snapshot that a run starts from, with the attestations of the run that wrote it, so that members can verify it. */
export async function stateProof(deps: RuntimeDeps, deployment: `0x${string}`, location: StateLocation): Promise<StateProof> {
  const { store } = deps
  const snapshot = await loadState(store, deployment, location)
  const row = location.stateVersion + (location.stateOffset ?? 0)
  const [writer, recovered] = snapshot.run ? await Promise.all([store.run(snapshot.run), store.recoveredState(deployment, row)]) : []
  if (recovered) return { ...snapshot, proof: recovered.proof }
  if (!writer?.prepared) return { ...snapshot, proof: null }
  const loaded = await loadVersion(deps, deployment, writer.version)
  const { version: writerVersion, bundle } = loaded
  const hasEffects = bundle.content.plan.steps.some(({ kind }) => kind === 'effect')
  const agreement = hasEffects ? await store.agreement(writer.id) : null
  const attestations = await store.attestations(writer.id)
  const effects = agreement && effectsHash(bundle.digest, agreement.setHash)
  // A run that skipped its write does not have the status `skipped` while its effects are pending, or if one of them failed. A run that
  // someone else delivered may also have no signed report here, so the signed digest decides.
  const hasNoReport = bundle.content.settlements.length > 0 && attestations.every(({ slot }) => slot === OUTCOME_SLOT)
  function isSignedAsSettled(run: `0x${string}`): boolean {
    const termsNonce = termsNonceOf(writerVersion.signedAct.act)
    const state = { stateVersion: snapshot.version, stateHash: stateHash(snapshot.version, snapshot.values) }
    const outcome = { deployment, run, kind: 'settle' as const, ...state, ...(termsNonce !== undefined && { termsNonce }) }
    const digests = [outcomeDigestOf(outcome), effects && outcomeDigestOf({ ...outcome, effects })]
    return attestations.some(({ digest }) => digests.includes(digest))
  }
  return {
    ...snapshot,
    proof: {
      run: writer.id,
      signedAct: writerVersion.signedAct,
      kind: writer.status === 'skipped' || (hasNoReport && !isSignedAsSettled(writer.id)) ? 'skip' : 'settle',
      epoch: writer.epoch,
      randomness: writer.prepared.randomness,
      epochBlock: writer.prepared.epochBlock,
      draw: await drawOf(deps, loaded, writer.epoch, writer.prepared),
      effects,
      attestations,
    },
  }
}
