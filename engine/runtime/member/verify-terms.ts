import { canonicalJson } from '../../../bricks/kit'
import type { MemberTask } from '../../interfaces'
import { redrawCommittee, registrarsNeeded, type SealedDraw, sealedBy } from '../../protocol/committee/epoch-seal'
import { hashRoster } from '../../protocol/committee/roster-tree'
import { type DeploymentTerms, type OwnerAct, ownerKeySchema, type SignedAct } from '../../protocol/deploy/act'
import { type DeploymentOrigin, deploymentIdOf, firstOwnerOf } from '../../protocol/deploy/deployment-id'
import { generationOf } from '../../protocol/deploy/terms'
import { isKeptBy } from '../../protocol/deploy/transfer'
import { verifyAct } from '../../protocol/deploy/verify-act'
import { rosterOf } from '../../simulator/roster'
import { createLruCache } from '../async/lru-cache'
import type { MemberDeps, SimulatedDeps } from './deps'
import { instanceOf } from './identity'
import { createIdentityMemo } from './identity-memo'
import { checkKeys } from './key-changes'
import { movedRefusal, refuse } from './refuse'

/** The inputs of a committee draw, as the coordinator claims them. They are untrusted until `checkSeal` has passed. */
interface ClaimedEpoch {
  epoch: number
  randomness: string
  draw: SealedDraw
}

const verifiedSeals = createLruCache<true>(1_000)

/**
 * Verifies an epoch’s seal: a majority of the registrars (the keys that certify each epoch) must have signed its worker roster and its
 * randomness. @throws {Fault} `task_refused`.
 */
function checkSeal({ epoch, randomness, draw }: ClaimedEpoch, { vault, recover }: SimulatedDeps): void {
  const network = vault.rosterSeed
  verifiedSeals.once(`${network}/${epoch}/${randomness}/${draw.roster && hashRoster(draw.roster.groups)}`, () => {
    const known = new Set<string>(vault.registrars().map(({ address }) => address))
    const signed = sealedBy(draw, { network, epoch, randomness }, recover).filter((address) => known.has(address)).length
    if (signed >= registrarsNeeded(known.size)) return true
    throw refuse(`Only ${signed} of ${known.size} gatekeepers signed the roster and the randomness of epoch ${epoch}.`)
  })
}

const acts = createLruCache<ReturnType<typeof verifyAct>>(5_000)
const memoizeOwnerCheck = createIdentityMemo<void>()
const deploymentIds = createLruCache<string>(5_000)
const draws = createLruCache<number[]>(5_000)

/** Verifies a deploy or upgrade act and returns the terms in it. Successful signature checks are cached, because they are slow. */
export async function verifyTerms(
  signed: SignedAct,
  deployment: MemberTask['deployment'],
  deps: MemberDeps,
  isPast = false,
): Promise<DeploymentTerms> {
  const { act } = signed
  if (act.action !== 'deploy' && act.action !== 'upgrade') throw refuse('This signed action sets no terms.')
  await verifyOwner(act, signed, deployment, deps, isPast)
  if (generationOf(act.terms) !== (deployment.founders ? 2 : 1))
    throw refuse('The terms are for another generation of contracts than the deployment.')
  return act.terms
}

/**
 * Verifies that an act is about this deployment, and is signed by its owner and approvers for this installation. If the deployment has moved
 * here, the terms that its transfer keeps may be signed for a former installation, and so may the act of an earlier run (`isPast`).
 */
export const verifyOwner = (
  act: OwnerAct,
  signed: SignedAct,
  deployment: MemberTask['deployment'],
  deps: MemberDeps,
  isPast = false,
): Promise<void> => memoizeOwnerCheck([signed, act, deployment, deps, isPast], () => checkOwner(act, signed, deployment, deps, isPast))

async function checkOwner(act: OwnerAct, signed: SignedAct, deployment: MemberTask['deployment'], deps: MemberDeps, isPast: boolean) {
  const home = instanceOf(deps)
  const { transfer, instance: origin = home } = deployment
  if ((transfer?.act.instance ?? origin) !== home) throw movedRefusal('The deployment belongs to another installation.')
  if (act.action === 'transfer' && canonicalJson(act) !== canonicalJson(transfer?.act ?? null))
    throw movedRefusal('The task’s newest action is not the transfer that the task carries.')
  if (transfer && act.instance !== home && !isPast && !isKeptBy(transfer.act, act))
    throw movedRefusal(`The action was signed for the installation ${act.instance}, which the deployment has left.`)
  if (transfer) await checkSignature(transfer, { ...deployment, instance: origin }, home, deps)
  await checkSignature(signed, { ...deployment, instance: origin }, transfer ? act.instance : home, deps)
  if (transfer) await checkKeys(transfer, deployment, deps, true)
  await checkKeys(signed, deployment, deps, isPast)
}

async function checkSignature(
  signed: SignedAct,
  deployment: MemberTask['deployment'] & DeploymentOrigin,
  instance: string,
  { recover }: MemberDeps,
) {
  const { act } = signed
  const { id } = deployment
  await acts.once(`${instance}/${canonicalJson(signed)}`, () => verifyAct(signed, { instance, recover }))
  // The deployment id is derived from the first owner and the nonce of the deploy act, so no other owner’s act can match it.
  const actDeploymentId = act.action === 'deploy' ? idOf(act) : act.deployment
  if (idOf({ ...deployment, owner: firstOwnerOf(deployment) }) !== id || actDeploymentId !== id)
    throw refuse('The action was not signed by the owner of this deployment.')
}

const idOf = ({ instance, owner, nonce, founders }: Omit<DeploymentOrigin, 'owner'> & { owner: string }): string =>
  deploymentIds.once(JSON.stringify([instance, owner, nonce, founders]), () =>
    deploymentIdOf({ instance, owner: ownerKeySchema.parse(owner), nonce, founders }),
  )

/** Verifies the epoch’s seal, repeats the committee draw and returns the members’ worker indexes in ascending order. */
export function drawnIndexes(deps: SimulatedDeps, terms: DeploymentTerms, deployment: string, claimed: ClaimedEpoch): number[] {
  if ('operators' in terms.committee) throw refuse('The terms name operators, so no committee is drawn for them.')
  checkSeal(claimed, deps)
  const { epoch, randomness, draw } = claimed
  const { rosterSeed, rosterSize } = deps.vault
  const drawTerms = { policy: terms.committee, deployment, epoch, randomness }
  return draws.once(canonicalJson({ ...drawTerms, roster: draw.roster && hashRoster(draw.roster.groups) }), () => {
    const drawn = redrawCommittee(draw, drawTerms, () => rosterOf(rosterSeed, rosterSize))
    return drawn.map(({ index }) => index).sort((a, b) => a - b)
  })
}
