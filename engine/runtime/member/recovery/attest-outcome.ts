import type { MemberTask } from '../../../interfaces'
import type { Agreement } from '../../../protocol/agree/agreement'
import { type Attestation, OUTCOME_SLOT } from '../../../protocol/attest/attestation'
import { policyOfVersion } from '../../runs/policy'
import { signOnce } from '../attest'
import { bindNonce, checkNewestTerms } from '../check-acts'
import { bindSighting } from '../check-sighting'
import type { MemberDeps } from '../deps'
import { evaluateProposal } from '../evaluate-proposal'
import { holderOf, signerFor } from '../identity'
import { checkObservationAge } from '../journal-age'
import { checkOneCommittee } from '../queue/check-queued-start'
import { refuse } from '../refuse'
import { compareWithLog, positionOf } from '../state-log'
import { verifyTerms } from '../verify-terms'
import { keepCalls } from './calls'

/**
 * Signs only the outcome of a stateful run of any age. That proves the state which the run has left to an installation that lacks the
 * run’s attestations, and it delivers nothing.
 * @throws {Fault} `task_refused`, `deployment_moved`, `bound_elsewhere`.
 */
export async function attestOutcomeAsMember(task: MemberTask, proposal: Agreement, deps: MemberDeps): Promise<Attestation[]> {
  const { deployment, signedAct } = task
  const signer = signerFor(task.worker, deps)
  const evaluated = await evaluateProposal(task, proposal, deps, { graceMs: Number.POSITIVE_INFINITY, isPast: true })
  const { agreement, outcome, catalogue, trigger } = evaluated
  if (policyOfVersion(catalogue, evaluated).state === 'none') throw refuse('The workflow has no state to prove.')
  if ('node' in deps) checkObservationAge(agreement, deps.node.journalSinceMs)
  // A state names its terms only by their nonce, so other terms with the same nonce must not produce one.
  if ('node' in deps) await bindNonce(deployment.id, signer.address, signedAct, deps)
  // Observations do not include the terms. Old ones under newer terms would give an old state a rank above the current one.
  const position = positionOf(task, evaluated)
  const order = compareWithLog(position, await deps.journal.latestStateEntry(deployment.id, holderOf(deps)))
  // For the same reason, a `stateFrom` that has not taken effect counts only while its terms are in force.
  if (position.isReset && order > 0) {
    await verifyTerms(signedAct, deployment, deps)
    await checkNewestTerms(deployment, signer.address, signedAct, deps)
  }
  // An event that a reorg has moved to another block must not be counted in the state twice.
  if (trigger.watch) await bindSighting(task, trigger.watch, deps)
  const signed = { slot: OUTCOME_SLOT, digest: outcome.outcomeDigest, signature: signer.sign(outcome.outcomeDigest) }
  const standing = await signOnce(task, agreement, [signed], deps)
  if (!('node' in deps)) await checkOneCommittee(task, deps)
  // The state now counts the run’s calls as made, even if no quorum has signed them.
  if ('node' in deps) await keepCalls(task, evaluated, standing, deps)
  return standing.filter(({ slot }) => slot === OUTCOME_SLOT)
}
