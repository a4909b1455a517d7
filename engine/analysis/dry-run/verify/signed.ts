import { hasSubstrateTarget } from '../../../../bricks/kit/chains/chain-id'
import { explainInvalidRetry, signersOfReport } from '../../../protocol/attest/check-retry'
import { isRereading } from '../../../protocol/attest/rereading'
import { retryInputSchema } from '../../../protocol/attest/retry'
import { retriesEvent } from '../../../protocol/chain-watch/event-retry'
import type { RetryAct, SignedAct } from '../../../protocol/deploy/act'
import { authorize, verifyKeyChanges } from '../../../protocol/deploy/approvers/authorize'
import { approversOf } from '../../../protocol/deploy/approvers/key-changes'
import { deploymentIdOf } from '../../../protocol/deploy/deployment-id'
import { generationOf, operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import { MAX_ACT_LIFE_MS, verifyAct } from '../../../protocol/deploy/verify-act'
import { exchangesHash, runIdOf, verifyObservation } from '../../../protocol/observe/witness'
import { paysPayday } from '../../../protocol/paydays/late-run'
import { isSecondGeneration } from '../../../protocol/record/evidence'
import { labelIn } from '../../../protocol/record/evidence-members'
import { assertEqual, basisOf, type Replay, throwDifference, tryRecoverSigner } from './replay'

/** Checks that the owner’s signed act created this deployment with this bundle, with the approvals that it needed. */
export async function checkOwner(replay: Replay): Promise<string> {
  const { evidence, bundle } = replay
  const { deployment } = evidence
  const { act } = deployment.signedAct
  await verifyAct(deployment.signedAct)
  if (!('terms' in act)) return throwDifference(`The deployment’s signed action is “${act.action}”, which sets no terms.`)
  // A file without founders would skip the checks of founders, anchor and feed addresses.
  if ((generationOf(act.terms) === 2) !== isSecondGeneration(evidence))
    throwDifference(
      `The signed terms are for the ${generationOf(act.terms) === 2 ? 'second' : 'first'} generation of contracts, but the file is not.`,
    )
  const isSubstrate = hasSubstrateTarget(act.terms.targets)
  if (isSubstrate !== 'accounts' in evidence)
    throwDifference(
      `The signed terms have ${isSubstrate ? 'a' : 'no'} target on a Substrate chain, so the file must have ${isSubstrate ? '' : 'no '}accounts.`,
    )
  if (isSecondGeneration(evidence) && act.action === 'deploy') assertEqual('deployment.founders', deployment.founders, act.founders)
  assertEqual('deployment.owner', deployment.owner, act.owner)
  // An upgrade of a transferred deployment is signed for its new installation, and the id keeps the first one.
  const origin = act.action === 'deploy' ? { ...deployment, instance: act.instance } : { instance: act.instance, ...deployment }
  assertEqual('deployment.id', deployment.id, deploymentIdOf(origin))
  if (act.action === 'deploy') assertEqual('deployment.nonce', deployment.nonce, act.nonce)
  else assertEqual('deployment.signedAct.act.deployment', act.deployment, deployment.id)
  assertEqual('deployment.signedAct.act.terms.bundleId', act.terms.bundleId, bundle.id)
  await verifyKeyChanges(deployment)
  await authorize(deployment.signedAct, deployment)
  await checkActsOfRun(replay)
  const approvers = approversOf(deployment.keyChanges)
  return approvers ? `${act.owner}, whose changes need ${approvers.threshold} of ${approvers.keys.length} approvers` : act.owner
}

/** Checks the owner’s acts for this run: its request, and the releases of held values. */
export async function checkActsOfRun(replay: Replay): Promise<void> {
  const { run, deployment } = replay.evidence
  assertEqual('run.id', run.id, runIdOf(deployment.id, run.triggerKey))
  for (const signed of run.releases ?? []) {
    await verifyAct(signed)
    assertEqual('run.releases.act.deployment', signed.act.deployment, deployment.id)
    await authorize(signed, deployment)
  }
  if (!run.act) return
  await checkRunAct(replay, run.act)
  const { act } = run.act
  const startsOtherRun: boolean = paysPayday(act) || retriesEvent(act) || isRereading(run)
  if (act.action === 'retry' && !startsOtherRun) await checkRetry(replay, act)
}

async function checkRunAct({ evidence: { run, deployment } }: Replay, signed: SignedAct): Promise<void> {
  const { act } = signed
  await verifyAct(signed)
  if (act.action !== 'run' && act.action !== 'retry' && act.action !== 'release')
    return throwDifference(`run.act is “${act.action}”, which starts no run.`)
  const remainingLifeMs = act.expiryMs - run.dueMs
  if (remainingLifeMs < 0 || remainingLifeMs > MAX_ACT_LIFE_MS)
    throwDifference(`run.dueMs ${run.dueMs} is outside the validity period of run.act.`)
  assertEqual('run.act.act.owner', act.owner, deployment.owner)
  assertEqual('run.act.act.deployment', act.deployment, deployment.id)
  await authorize(signed, deployment)
  const lastKeyChange = deployment.keyChanges?.at(-1)
  if (lastKeyChange && act.nonce < lastKeyChange.act.nonce)
    throwDifference('run.act precedes a change of the deployment’s approvers or owner.')
}

/** Checks that a quorum signed the call that a run signs again. */
async function checkRetry(replay: Replay, act: RetryAct): Promise<void> {
  const { run, deployment } = replay.evidence
  const { data: input } = retryInputSchema.safeParse(run.input)
  if (!input) return throwDifference('run.input does not hold the report that is signed again.')
  const reason = explainInvalidRetry(act, run.triggerKey, input)
  if (reason) throwDifference(reason)
  const { signedAct } = input.committee
  await verifyAct(signedAct)
  if (!('keyChanges' in deployment)) assertEqual('run.input.committee.signedAct.act.owner', signedAct.act.owner, deployment.owner)
  await authorize(signedAct, deployment)
  if (!('terms' in signedAct.act)) return throwDifference('The old report’s signed action sets no terms.')
  const { terms } = signedAct.act
  const isMember = (signer: string) => operatorsOf(terms)?.some(({ address }) => address === signer) ?? true
  const signers = signersOfReport(input, tryRecoverSigner).filter(isMember)
  const { q } = quorumOfTerms(terms)
  if (signers.length < q) throwDifference(`The old report has ${signers.length} signatures; ${q} are needed.`)
}

/** Checks that every observation is signed by its member, and that the signature covers the recorded exchanges. */
export function checkObservations({ evidence }: Replay): string {
  const { observations, committee, run } = evidence
  const members = new Set<string>(committee.members.map(({ address }) => address))
  const seen = new Set<string>()
  for (const { observation, exchanges } of observations) {
    const { body } = observation
    const at = `The observation of ${labelIn(evidence, body.worker)}`
    if (!members.has(body.worker)) throwDifference(`${at} is not from a committee member.`)
    if (seen.has(body.worker)) throwDifference(`${at} appears twice.`)
    seen.add(body.worker)
    if (!verifyObservation(observation)) throwDifference(`${at} has an invalid signature: the observation or its signature was changed.`)
    assertEqual(`${at}: run`, body.run, run.id)
    assertEqual(`${at}: exchangesHash`, body.exchangesHash, exchangesHash(exchanges))
  }
  const basis = basisOf(evidence)
  const bodies = observations.map(({ observation }) => observation.body)
  if (bodies.length > 0 && !bodies.some((body) => body.inputHash === basis.inputHash && body.stateHash === basis.stateHash))
    throwDifference('run.input and state do not match the inputs of any member.')
  return `${observations.length} signatures`
}
