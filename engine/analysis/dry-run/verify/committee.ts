import { quorumOf } from '../../../protocol/committee/committee'
import { redrawCommittee, registrarsNeeded, type SealedDraw, sealedBy } from '../../../protocol/committee/epoch-seal'
import type { DeploymentTerms } from '../../../protocol/deploy/act'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { type DrawnCommittee, type Evidence, isSecondGeneration } from '../../../protocol/record/evidence'
import { epochOf, OLDEST_DUE_MS } from '../../../protocol/schedule/due'
import { rosterOf } from '../../../simulator/roster'
import { assertEqual, type Replay, termsIn, throwDifference, tryRecoverSigner } from './replay'

/** Checks that the members are the operators that the owner signed, or the workers that were drawn. */
export function checkCommittee({ evidence }: Replay): string {
  const { committee } = evidence
  const terms = termsIn(evidence)
  const operators = operatorsOf(terms)
  const { n, f, q } = quorumOf(committee.members.length)
  const size = `n ${n}, f ${f}, q ${q}`
  if ('policy' in committee) {
    if (operators) throwDifference('The owner signed a list of operators, but the file has a drawn committee.')
    const drawDetail = checkDraw(evidence, committee, terms)
    if (!isSecondGeneration(evidence)) checkFirstGenerationTargets(evidence, terms)
    return `${size}, epoch ${committee.epoch}${drawDetail}`
  }
  if (!operators) return throwDifference('The file names operators, but the owner signed for a drawn committee.')
  assertEqual('The number of committee.members', n, operators.length)
  for (const [at, { name, address }] of committee.members.entries()) {
    assertEqual(`committee.members.${at}.address`, address, operators[at]?.address)
    assertEqual(`committee.members.${at}.name`, name, operators[at]?.name)
  }
  return `${size}: ${operators.map(({ name }) => name).join('; ')}`
}

/** Repeats the draw. Returns a phrase that says who signed its inputs, if anyone did. */
function checkDraw({ deployment, run }: Evidence, committee: DrawnCommittee, terms: DeploymentTerms): string {
  // A queued run has the committee of the day on which it started. The check of the trigger allows that for no other run.
  const hasWaited = committee.epoch > epochOf(run.dueMs) && committee.epoch <= epochOf(run.dueMs + OLDEST_DUE_MS)
  if (!hasWaited) assertEqual('committee.epoch', committee.epoch, epochOf(run.dueMs))
  assertEqual('committee.policy', committee.policy, terms.committee)
  const { epoch, randomness, policy, rosterSeed, rosterSize, draw } = committee
  const drawn = redrawCommittee(draw ?? { roster: null }, { randomness, deployment: deployment.id, epoch, policy }, () =>
    rosterOf(rosterSeed, rosterSize),
  )
  const { founders } = deployment
  const drawDetail = draw
    ? `; roster and randomness signed by gatekeepers ${checkRosterSignatures(draw, committee, founders).join(', ')}`
    : ''
  const cards = committee.members.map(({ address: _, ...card }) => card).toSorted((a, b) => a.index - b.index)
  assertEqual(
    'committee.members',
    cards,
    drawn.toSorted((a, b) => a.index - b.index),
  )
  const addresses = committee.members.map(({ address }) => address)
  assertEqual('The order of committee.members', addresses, addresses.toSorted())
  return drawDetail
}

/**
 * Checks that a majority of the registrars signed the roster. In the second generation the registrars are the deployment’s founders. In the
 * first, only the anchor contract says who they are.
 */
function checkRosterSignatures(
  draw: SealedDraw,
  { rosterSeed, epoch, randomness }: DrawnCommittee,
  founders: readonly string[] | undefined,
): string[] {
  const signed = sealedBy(draw, { network: rosterSeed, epoch, randomness }, tryRecoverSigner).filter(
    (address) => founders?.includes(address) ?? true,
  )
  const needed = registrarsNeeded((founders ?? draw.gatekeepers).length)
  const count = founders ? `${signed.length} of the founders` : signed.length
  if (signed.length < needed)
    throwDifference(`committee.draw.gatekeepers: ${count} signed this roster and randomness; ${needed} are needed.`)
  return signed
}

/** A first-generation anchor and feed address depend on the installation’s settings, so only chains and named contracts are compared. */
function checkFirstGenerationTargets({ targets }: Evidence, terms: DeploymentTerms): void {
  const wanted = Object.fromEntries(
    Object.entries(terms.targets).map(([node, list]) => [
      node,
      list.map(({ chain, contract }) => [chain, contract === 'feed' ? 'feed' : contract.toLowerCase()]),
    ]),
  )
  const found = Object.fromEntries(
    Object.entries(targets).map(([node, list]) => [node, list.map(({ chain, receiver, feed }) => [chain, feed ? 'feed' : receiver])]),
  )
  assertEqual('targets', found, wanted)
}
