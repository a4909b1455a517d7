import type { MemberTask, RecalledProposal, StateProof } from '../../interfaces'
import { agreeOn } from '../../protocol/agree/agree-on'
import type { Agreement } from '../../protocol/agree/agreement'
import { basisOf } from '../../protocol/agree/basis'
import { evaluateTail, type TailResult } from '../../protocol/attest/evaluate-tail'
import { withGasPerFeed } from '../../protocol/attest/group-writes'
import { explainInvalidRelease } from '../../protocol/attest/releases'
import { operatorCards } from '../../protocol/committee/committee'
import type { DeliveryPolicy } from '../../protocol/delivery/policy'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { observationHash } from '../../protocol/observe/witness'
import type { DeploymentAccount } from '../../protocol/polkadot/request'
import type { Bundle } from '../../workflow/bundle/bundle'
import { loadBundle } from '../../workflow/bundle/migrate-bundle'
import type { RuntimeDeps } from '../deps'
import { policyOfVersion } from '../runs/policy'
import { resolveTargets } from '../runs/targets'
import { isOwnersAct, isSameState } from './verify-recalled'

/** A proposal that this engine has verified, with the outcome that it computed itself. */
export interface ReplayedProposal extends Pick<MemberTask, 'run' | 'signedAct' | 'bundleText' | 'prepared' | 'state'> {
  bundle: Bundle
  agreement: Agreement
  outcome: TailResult
  policy: DeliveryPolicy
}

/**
 * Verifies that a quorum of operators observed a run from `state`, and computes the run’s outcome. Returns null if they did not. Nothing
 * that decides whether a report was delivered is taken from the node.
 * @throws {Fault} if the bundle or the targets cannot be read.
 */
export async function replayProposal(
  deps: RuntimeDeps,
  deployment: MemberTask['deployment'],
  { run, signedAct, bundleText, targets: claimed, queue, releases, state: claimedState, agreement: { set, dueRows } }: RecalledProposal,
  state: StateProof,
): Promise<ReplayedProposal | null> {
  const { catalogue, recover } = deps
  const { act } = signedAct
  if (!('terms' in act) || !isSameState(claimedState, state) || !(await isOwnersAct({ deployment, recover }, signedAct))) return null
  const { terms } = act
  const bundle = loadBundle(bundleText, catalogue, terms.bundleId)
  const members = operatorCards(operatorsOf(terms) ?? [])
  const observations = members.flatMap(({ address }) => set.find(({ body }) => body.worker === address) ?? [])
  const isSigned = observations.every(
    ({ body, signature }) =>
      body.run === run.id && body.bundle === bundle.digest && recover(observationHash(body), signature) === body.worker,
  )
  if (!isSigned || observations.length !== set.length) return null
  const policy = quorumOfTerms(terms)
  const window = { dueMs: run.dueMs, validityMs: terms.validityMs }
  const result = agreeOn({ bundle, catalogue, run: run.id, observations: set, policy, basis: basisOf({ run, state }), window })
  if (!result.ok) return null
  for (const release of releases ?? [])
    if (explainInvalidRelease(release.act, act.nonce, bundle.content, catalogue) || !(await isOwnersAct({ deployment, recover }, release)))
      return null

  const accounts: Record<string, DeploymentAccount> = {}
  for (const chain of Object.keys(terms.chains ?? {})) {
    const { pure, collection } = (await deps.store.substrateAccount({ chain, deploymentId: deployment.id })) ?? {}
    if (pure && typeof collection === 'number') accounts[chain] = { ...pure, collection }
  }
  const versions = Object.fromEntries(Object.values(claimed).flatMap((list) => list.map((one) => [one.chain, one.setVersion])))
  const signed = resolveTargets(bundle.content, terms, deployment.id, deps.chains, versions, accounts)
  const targets = withGasPerFeed(signed, Object.values(claimed).flat())
  const agreement = { ...result.agreement, ...(dueRows && { dueRows }) }
  const outcome = await evaluateTail({
    bundle,
    catalogue,
    targets,
    agreement,
    deployment: deployment.id,
    run: run.id,
    trigger: run.input,
    notAfterMs: queue?.notAfterMs,
    releases,
    validityMs: terms.validityMs,
    termsNonce: act.nonce,
    state: { version: state.version, values: state.values },
  })
  const prepared = {
    committee: { ...policy, epoch: run.epoch, members },
    randomness: '0x' as const,
    epochBlock: '0',
    ...(queue && { queue }),
    ...(releases && { releases }),
    targets,
    stateVersion: state.version,
    note: '',
    ...(Object.keys(accounts).length > 0 && { accounts }),
  }
  return {
    run,
    signedAct,
    bundleText,
    prepared,
    state,
    bundle,
    agreement,
    outcome,
    policy: policyOfVersion(catalogue, { bundle, terms }),
  }
}
