import { readSighting } from '../../../../bricks/kit'
import { hasSubstrateTarget } from '../../../../bricks/kit/chains/chain-id'
import { OUTCOME_SLOT } from '../../../protocol/attest/attestation'
import { explainInvalidEventRetry } from '../../../protocol/attest/check-event-retry'
import { explainInvalidRetry, signersOfReport } from '../../../protocol/attest/check-retry'
import { explainInvalidRelease } from '../../../protocol/attest/releases'
import { findRereadingObstacle, isRereading, REREADING_REFUSED } from '../../../protocol/attest/rereading'
import { bundleOfRun, isRetry, retryInputSchema } from '../../../protocol/attest/retry'
import { retriesEvent } from '../../../protocol/chain-watch/event-retry'
import { quorumOf } from '../../../protocol/committee/committee'
import type { RetryAct, SignedAct } from '../../../protocol/deploy/act'
import { authorize, verifyKeyChanges } from '../../../protocol/deploy/approvers/authorize'
import { approversOf } from '../../../protocol/deploy/approvers/key-changes'
import { deploymentIdOf } from '../../../protocol/deploy/deployment-id'
import { generationOf, operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import { MAX_ACT_LIFE_MS, verifyAct } from '../../../protocol/deploy/verify-act'
import { exchangesHash, runIdOf, verifyObservation } from '../../../protocol/observe/witness'
import { explainInvalidLateRun, paysPayday } from '../../../protocol/paydays/late-run'
import { isSecondGeneration } from '../../../protocol/record/evidence'
import { labelIn } from '../../../protocol/record/evidence-members'
import { explainInvalidTrigger, inputOfRun, SCHEDULED_ONLY, scheduledKey, triggerOf } from '../../../protocol/schedule/due'
import { isQueuedTrigger } from '../../../protocol/schedule/queue'
import { assertEqual, basisOf, KIND_OF_END, type Replay, throwDifference, tryRecoverSigner } from './replay'
import { checkRequestContract } from './request-contract'

/** Checks that the owner’s signed act created this deployment with this bundle, with the approvals that it needed. */
export async function checkOwner(replay: Replay): Promise<string> {
  const { evidence, bundle } = replay
  const { deployment, format } = evidence
  const { act } = deployment.signedAct
  await verifyAct(deployment.signedAct)
  if (!('terms' in act)) return throwDifference(`The deployment’s signed action is “${act.action}”, which sets no terms.`)
  // An older format would skip the checks of founders, anchor and feed addresses.
  if ((generationOf(act.terms) === 2) !== isSecondGeneration(evidence))
    throwDifference(
      `The signed terms are for the ${generationOf(act.terms) === 2 ? 'second' : 'first'} generation of contracts, but ${format} is not.`,
    )
  const isSubstrate = hasSubstrateTarget(act.terms.targets)
  if (isSubstrate !== 'accounts' in evidence)
    throwDifference(`The signed terms have ${isSubstrate ? 'a' : 'no'} target on a Substrate chain, so the format cannot be ${format}.`)
  if (isSecondGeneration(evidence) && act.action === 'deploy')
    assertEqual('deployment.founders', evidence.deployment.founders, act.founders)
  assertEqual('deployment.owner', deployment.owner, act.owner)
  // An upgrade of a transferred deployment is signed for its new installation, and the id keeps the first one.
  const origin = act.action === 'deploy' ? { ...deployment, instance: act.instance } : { instance: act.instance, ...deployment }
  assertEqual('deployment.id', deployment.id, deploymentIdOf(origin))
  if (act.action === 'deploy') assertEqual('deployment.nonce', deployment.nonce, act.nonce)
  else assertEqual('deployment.signedAct.act.deployment', act.deployment, deployment.id)
  assertEqual('deployment.signedAct.act.terms.bundleId', act.terms.bundleId, bundle.id)
  await verifyKeyChanges(deployment)
  await authorize(deployment.signedAct, deployment)
  await checkReleases(replay)
  const approvers = approversOf('keyChanges' in deployment ? deployment.keyChanges : undefined)
  return approvers ? `${act.owner}, whose changes need ${approvers.threshold} of ${approvers.keys.length} approvers` : act.owner
}

async function checkReleases({ evidence: { run, deployment }, bundle, catalogue }: Replay): Promise<void> {
  for (const signed of 'releases' in run ? run.releases : []) {
    await verifyAct(signed)
    assertEqual('run.releases.act.deployment', signed.act.deployment, deployment.id)
    await authorize(signed, deployment)
    const reason = explainInvalidRelease(signed.act, deployment.signedAct.act.nonce, bundle.content, catalogue)
    if (reason) throwDifference(reason)
  }
}

/** Checks that the run’s key and time fit its trigger, or that its owner requested it. */
export async function checkTrigger(replay: Replay): Promise<string> {
  const { evidence, bundle, catalogue } = replay
  const { run, deployment } = evidence
  assertEqual('run.id', run.id, runIdOf(deployment.id, run.triggerKey))
  const trigger = triggerOf(bundle.content, catalogue, deployment.id, await checkRequestContract(replay))
  if (!trigger) return throwDifference('The bundle has no trigger.')
  const isTimed = !isQueuedTrigger(trigger)
  replay.isQueued = 'base' in evidence && (!isTimed || isRetry(run))
  if (run.act && paysPayday(run.act.act)) {
    const mismatch = explainInvalidLateRun(trigger, run.act.act, run)
    if (mismatch) throwDifference(mismatch)
    await checkRunAct(replay, run.act)
    return `the payday of ${new Date(run.act.act.paydayMs).toISOString()}, paid late at the owner’s request`
  }
  if (run.act && retriesEvent(run.act.act)) {
    const mismatch = explainInvalidEventRetry(trigger, run.act.act, run)
    if (mismatch) throwDifference(mismatch)
    await checkRunAct(replay, run.act)
    return `the event of run ${run.act.act.run}, retried by the owner and attested by the members`
  }
  if (isRereading(run)) {
    if (findRereadingObstacle(trigger, bundle.content, catalogue)) throwDifference(REREADING_REFUSED)
  } else if (run.act?.act.action === 'retry') return checkRetry(replay, run.act, run.act.act)
  if (isTimed) assertEqual('run.input', run.input, inputOfRun(trigger, run.dueMs, run.act?.act))
  else if (run.act) throwDifference(`run.act is present, but ${trigger.watch ? 'a chain starts' : 'messages start'} these runs.`)
  if (run.act) {
    if (trigger.scheduledOnly)
      return throwDifference(
        `run.act is present, but this workflow ${SCHEDULED_ONLY[trigger.scheduledOnly]}, so only its schedule starts runs.`,
      )
    await checkRunAct(replay, run.act)
    assertEqual('run.triggerKey', run.triggerKey, `act:${run.act.act.nonce}`)
    return `run manually by the owner, nonce ${run.act.act.nonce}`
  }
  if (isTimed) assertEqual('run.triggerKey', run.triggerKey, scheduledKey(trigger.brick, run.dueMs))
  const reason = explainInvalidTrigger(trigger, { ...run, input: run.input, act: null })
  if (reason) throwDifference(`run.dueMs ${run.dueMs}: ${reason}`)
  if (trigger.watch) {
    const { number, hash } = readSighting(trigger.watch.kind, run.input).block
    return `block ${number} of ${trigger.watch.chain}, ${hash}, as attested by the members`
  }
  return new Date(run.dueMs).toISOString()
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
  const lastKeyChange = 'keyChanges' in deployment ? deployment.keyChanges?.at(-1) : undefined
  if (lastKeyChange && act.nonce < lastKeyChange.act.nonce)
    throwDifference('run.act precedes a change of the deployment’s approvers or owner.')
}

/** Checks a run that signs a call again. From here on, its replay has no steps. */
async function checkRetry(replay: Replay, signed: SignedAct, act: RetryAct): Promise<string> {
  const { run, deployment } = replay.evidence
  await checkRunAct(replay, signed)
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
  replay.bundle = bundleOfRun(replay.bundle, run)
  return `the call in slot ${act.slot} of run ${act.run}, signed again at the owner’s request, nonce ${act.nonce}`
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

/** Checks that a quorum signed each report and the run’s outcome. */
export function checkAttestations({ evidence, tail }: Replay): string {
  const members = new Set<string>(evidence.committee.members.map(({ address }) => address))
  const { q } = quorumOf(evidence.committee.members.length)
  const signers = new Map<number, Set<string>>()
  const digests = new Map<number, string>(tail?.reports.map(({ slot, digest }) => [slot, digest]) ?? [])
  if (tail) digests.set(OUTCOME_SLOT, tail.outcomeDigest)
  for (const { worker, slot, digest, signature } of evidence.attestations) {
    const at = `The attestation of ${labelIn(evidence, worker)} for slot ${slot}`
    if (!members.has(worker)) throwDifference(`${at} is not from a committee member.`)
    if (digests.get(slot) !== digest) throwDifference(`${at} signs ${digest}, which is not the report’s digest.`)
    if (tryRecoverSigner(digest, signature) !== worker) throwDifference(`${at} has an invalid signature.`)
    signers.set(slot, (signers.get(slot) ?? new Set()).add(worker))
  }
  const { end } = evidence.run
  const attested = end !== null && KIND_OF_END[end] !== undefined
  for (const slot of digests.keys()) {
    const count = signers.get(slot)?.size ?? 0
    if (count < q && attested)
      throwDifference(`${slot === OUTCOME_SLOT ? 'The outcome' : `Slot ${slot}`} has ${count} signatures; ${q} are needed.`)
  }
  return (
    [...signers]
      .map(([slot, who]) => (slot === OUTCOME_SLOT ? `${who.size} over the outcome` : `${who.size} over slot ${slot}`))
      .join(', ') || 'none'
  )
}
