import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { DrawnSet, SignSetTask } from '../../interfaces'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { generationOf } from '../../protocol/deploy/terms'
import { epochMs, epochOf } from '../../protocol/schedule/due'
import { anchorOf } from '../runs/targets'
import { gapAt, registeredSet, signerSetHash } from '../signer-sets/registered-sets'
import { checkDeadline, registrationDigest } from '../signer-sets/registration'
import { checkCommitteeDraw } from './check-committee-draw'
import type { SimulatedDeps } from './deps'
import { signerFor } from './identity'
import { refuse } from './refuse'
import { verifyTerms } from './verify-terms'

/** How far an epoch’s start may be ahead of the worker’s clock. */
const MAX_CLOCK_SKEW_MS = 30_000

/**
 * Handles a handover request as a member of the outgoing signer set: verifies the draws of both sets, then signs the next set. The journal
 * ensures that a worker only ever signs one set per deployment, anchor and version.
 * @throws {Fault} `task_refused`, `vouched_elsewhere`.
 */
export async function signSetAsMember(task: SignSetTask, deps: SimulatedDeps): Promise<Hex> {
  const { deployment, chain, anchor, outgoing, next, deadlineMs, worker } = task
  const signer = signerFor(worker, deps)
  if (!outgoing.members.some(({ address }) => address === signer.address)) throw refuse('The worker is not in the outgoing set.')
  if (next.version !== outgoing.version + 1) throw refuse(`Set ${next.version} does not follow set ${outgoing.version}.`)
  if (next.epoch * epochMs > deps.clock.nowMs() + MAX_CLOCK_SKEW_MS) throw refuse(`Epoch ${next.epoch} has not begun.`)
  if ('signedAct' in outgoing) await checkSuccession(task, outgoing, deps)
  // Sets are registered in order, so both may have been drawn before a key change.
  const terms = await verifyTerms(next.signedAct, deployment, deps, true)
  await checkCommitteeDraw(next, terms, deployment, deps, 'handover')
  const registeredMs = await checkRegistered(task, terms, deps)
  if (!('signedAct' in outgoing)) checkLostSet(task, registeredMs, deps)

  const hash = signerSetHash(next)
  const setKey = { chain, anchor, deploymentId: deployment.id, version: next.version }
  const signedHash = await deps.journal.vouch(setKey, worker.address, hash, deps.clock.nowMs())
  if (signedHash !== hash) {
    throw new Fault('vouched_elsewhere', `The worker already signed another set as version ${next.version}, ${signedHash}.`, {
      remedy: 'Register the set that it signed: a worker signs only one set per version.',
    })
  }
  const signers = next.members.map(({ address }) => address)
  const registration = { deployment: deployment.id, version: next.version, signers, validityMs: terms.validityMs, deadlineMs }
  return signer.sign(registrationDigest(registration, { chain, anchor }))
}

async function checkSuccession({ deployment, next }: SignSetTask, outgoing: DrawnSet, deps: SimulatedDeps) {
  if (next.epoch < outgoing.epoch) throw refuse(`Epoch ${next.epoch} is older than the outgoing set’s, ${outgoing.epoch}.`)
  // Within one epoch, the committee can only change through a newer act of the owner, or a new seal after a reorg.
  if (next.epoch === outgoing.epoch && next.randomness === outgoing.randomness && next.signedAct.act.nonce <= outgoing.signedAct.act.nonce)
    throw refuse(`Epoch ${next.epoch} is not newer than the outgoing set’s, and neither are the owner’s terms.`)
  // An owner’s acts have increasing nonces. Terms that have been superseded may not select the next set.
  if (next.signedAct.act.nonce < outgoing.signedAct.act.nonce) throw refuse('The new set is drawn by terms older than the outgoing set’s.')
  await checkCommitteeDraw(outgoing, await verifyTerms(outgoing.signedAct, deployment, deps, true), deployment, deps, 'handover')
}

/**
 * Verifies a handover from a set that comes without its draw, which is only allowed if a restore from backup lost it. The set’s
 * registration time then substitutes for its epoch, and the terms in the backup substitute for its terms.
 */
function checkLostSet({ deployment, outgoing, next }: SignSetTask, registeredMs: number, { vault }: SimulatedDeps) {
  const gap = gapAt(registeredMs, vault.gaps)
  if (!gap) throw refuse(`Set ${outgoing.version} comes without its draw, and no restore has lost that.`)
  if (next.signedAct.act.nonce < (gap.terms[deployment.id] ?? 0)) throw refuse('The new set is drawn by terms older than the backup’s.')
  if (next.epoch < epochOf(registeredMs)) throw refuse(`Epoch ${next.epoch} is older than the outgoing set’s, ${epochOf(registeredMs)}.`)
}

/** Verifies that the anchor is the deployment’s own and has the outgoing set. Returns the registration time in Unix ms. */
async function checkRegistered(task: SignSetTask, terms: DeploymentTerms, { chains, clock }: SimulatedDeps) {
  const { deployment, chain: id, anchor, outgoing, deadlineMs } = task
  const chain = chains.get(id)
  if (!chain || anchorOf(terms, chain.settings) !== anchor) throw refuse(`This worker knows no anchor ${anchor} on ${id}.`)
  if ((deadlineMs !== undefined) !== (generationOf(terms) === 2))
    throw refuse('Only the second generation has a deadline, and it needs one.')
  if (deadlineMs !== undefined) await checkDeadline(deadlineMs, chain, clock)
  const registered = await registeredSet(chain, anchor, deployment.id, outgoing.version)
  if (registered?.signersHash !== signerSetHash(outgoing)) throw refuse(`Set ${outgoing.version} is not registered on ${id}.`)
  return registered.atMs
}
