import type { Hex } from 'viem'
import { canonicalJson, Fault } from '../../../bricks/kit'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import type { AcceptTask, Chain, HandoverTask } from '../../interfaces'
import { MAX_SKEW_MS } from '../../protocol/agree/observation-times'
import { ACCEPTANCE_LIFE_MS, type Acceptance, acceptanceDigest } from '../../protocol/attest/acceptance'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { signersHash } from '../../protocol/settle/encode'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { migrateBundle } from '../../workflow/bundle/migrate-bundle'
import { findBrick } from '../../workflow/compile/resolve'
import { targetReaderOf } from '../runs/target-reader'
import { resolveTargets } from '../runs/targets'
import { currentVersion, registeredSet } from '../signer-sets/registered-sets'
import { checkDeadline, registrationDigest } from '../signer-sets/registration'
import { checkNewestTerms } from './check-acts'
import type { MemberDeps, NodeDeps } from './deps'
import { signerFor } from './identity'
import { openNodeSecrets } from './open-secrets'
import { keepVersion } from './recovery/keep'
import { missingChainRefusal, refuse } from './refuse'
import { verifyTerms } from './verify-terms'

/** Handles an accept request as a named operator: signs that this node admits the terms and is able to run them. */
export async function acceptAsOperator(task: AcceptTask, deps: NodeDeps): Promise<Acceptance> {
  const { deployment, signedAct, bundleText, worker } = task
  const signer = signerFor(worker, deps)
  const terms = await verifyTerms(signedAct, deployment, deps)
  if (!operatorsOf(terms)?.some(({ address }) => address === signer.address)) throw refuse('The terms do not name this operator.')
  const signed = readBundle(bundleText, terms.bundleId)
  await deps.node.admit({ deployment, terms, bundle: signed })
  const catalogue = await deps.bricksOf(signed)
  const bundle = migrateBundle(signed, catalogue)
  const unknown = bundle.content.plan.steps.find(({ brick, version }) => !findBrick(catalogue, brick, version))
  if (unknown)
    throw refuse(`This node has no brick ${unknown.brick}, version ${unknown.version}.`, 'Its operator must upgrade Phat Bricks.')
  const missing = Object.keys(terms.chains ?? {}).find((id) => !targetReaderOf(deps, id))
  if (missing) throw missingChainRefusal(missing)
  resolveTargets(bundle.content, terms, deployment.id, deps.chains)
  await checkNewestTerms(deployment, signer.address, signedAct, deps)
  // A handover cannot be undone, so it must not go to operators who cannot open the seals.
  if (terms.sealed) await openNodeSecrets(task, { bundle, catalogue, terms }, deps)
  await keepVersion({ deployment, signedAct, bundleText }, deps)
  const atMs = deps.clock.nowMs()
  return { operator: signer.address, atMs, signature: signer.sign(acceptanceDigest(deployment.id, terms, atMs, deployment.keyChanges)) }
}

/**
 * Handles a request to register named operators, as a founder or a member of the current set. The member may sign the same version again
 * under newer terms: refusing would let two upgrades split the vote for ever.
 * @throws {Fault} `task_refused`; `chain_behind`, which is retryable.
 */
export async function signHandoverAsMember(task: HandoverTask, deps: MemberDeps): Promise<Hex> {
  const { deployment, signedAct, outgoing, deadlineMs, worker } = task
  const signer = signerFor(worker, deps)
  const terms = await verifyTerms(signedAct, deployment, deps)
  const signers = operatorsOf(terms)?.map(({ address }) => address)
  if (!signers) throw refuse('The terms name no operators.')
  if ('node' in deps) await deps.node.admit({ deployment, terms })
  if (!outgoing.addresses.includes(signer.address)) throw refuse('The worker is not in the outgoing set.')
  const chain = requireChain(task.chain, deps)
  await checkOutgoing(task, terms, chain)
  await checkDeadline(deadlineMs, chain, deps.clock)
  checkAcceptances(task, terms, deps)
  await checkNewestTerms(deployment, signer.address, signedAct, deps)
  const next = { deployment: deployment.id, version: outgoing.version + 1, signers, validityMs: terms.validityMs, deadlineMs }
  return signer.sign(registrationDigest(next, { chain: task.chain, anchor: ANCHOR_ADDRESS }))
}

function requireChain(id: string, { chains }: MemberDeps): Chain {
  const chain = chains.get(id)
  if (chain) return chain
  throw missingChainRefusal(id)
}

async function checkOutgoing({ deployment, outgoing }: HandoverTask, terms: DeploymentTerms, chain: Chain) {
  const { id } = chain.settings
  const version = await currentVersion(chain, ANCHOR_ADDRESS, deployment.id)
  if (version < outgoing.version)
    throw new Fault('chain_behind', `The worker’s RPC node does not show set ${outgoing.version} on ${id} yet.`, {
      remedy: 'No action is needed: the request is retried.',
      retry: true,
    })
  if (version > outgoing.version) throw refuse(`Set ${outgoing.version} has been replaced on ${id}.`)
  if (version > 0) {
    const registered = await registeredSet(chain, ANCHOR_ADDRESS, deployment.id, version)
    if (registered?.signersHash !== signersHash(outgoing.addresses)) throw refuse(`Set ${version} has other members on ${id}.`)
    return
  }
  if (canonicalJson(outgoing.addresses) !== canonicalJson(deployment.founders ?? [])) throw refuse('Only the founders may open a chain.')
  if (!terms.chains?.[id]) throw refuse(`The terms do not name ${id}.`)
}

/** A handover to operators whose nodes do not run would end the deployment, so a quorum of them must have accepted recently. */
export function checkAcceptances(
  { deployment, acceptances }: Pick<HandoverTask, 'deployment' | 'acceptances'>,
  terms: DeploymentTerms,
  { clock, recover }: MemberDeps,
) {
  const nowMs = clock.nowMs()
  const accepted = (operatorsOf(terms) ?? []).filter(({ address }) => {
    const found = acceptances.find(({ operator }) => operator === address)
    if (!found || found.atMs < nowMs - ACCEPTANCE_LIFE_MS || found.atMs > nowMs + 2 * MAX_SKEW_MS) return false
    return recover(acceptanceDigest(deployment.id, terms, found.atMs, deployment.keyChanges), found.signature) === address
  })
  const { n, q } = quorumOfTerms(terms)
  if (accepted.length < q) throw refuse(`Only ${accepted.length} of ${n} new operators have accepted these terms; ${q} are needed.`)
}
