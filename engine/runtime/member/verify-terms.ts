import { canonicalJson } from '../../../bricks/kit'
import { drawAgain } from '../../committee/epoch-seal'
import { hashRoster } from '../../committee/roster-tree'
import { type DeploymentTerms, type OwnerAct, ownerKeySchema, type SignedAct } from '../../deploy/act'
import { deploymentIdOf } from '../../deploy/deployment-id'
import { verifyAct } from '../../deploy/verify-act'
import { rosterOf } from '../../network/roster'
import type { MemberTask } from '../../world'
import { createLruCache } from '../async/lru-cache'
import { checkSeal, type ShownEpoch } from './check-seal'
import { refuse } from './refuse'
import type { MemberWorld } from './world'

const acts = createLruCache<ReturnType<typeof verifyAct>>(5_000)
const draws = createLruCache<number[]>(5_000)

/** The terms that an owner signed for a deployment. Verifying a signature takes a while, so what held once is remembered. */
export async function verifyTerms(signed: SignedAct, deployment: MemberTask['deployment'], world: MemberWorld): Promise<DeploymentTerms> {
  const { act } = signed
  if (act.action !== 'deploy' && act.action !== 'upgrade') throw refuse('This act sets no terms.')
  await verifyOwner(act, signed, deployment, world)
  return act.terms
}

/** The act is signed by the owner from whose first act the deployment’s id follows. */
export async function verifyOwner(act: OwnerAct, signed: SignedAct, { id, owner, nonce }: MemberTask['deployment'], world: MemberWorld) {
  await acts.once(canonicalJson(signed), () => verifyAct(signed, { instance: world.vault.instance, recover: world.recover }))
  // The id commits to the owner and the first act, so nobody else’s act fits it.
  const first = deploymentIdOf(ownerKeySchema.parse(owner), nonce)
  const named = act.action === 'deploy' ? deploymentIdOf(ownerKeySchema.parse(act.owner), act.nonce) : act.deployment
  if (first !== id || named !== id || act.owner !== owner) throw refuse('The act is not by the owner of this deployment.')
}

/** Positions of the members drawn, ascending. */
export function drawnIndexes(world: MemberWorld, terms: DeploymentTerms, deployment: string, shown: ShownEpoch): number[] {
  checkSeal(shown, world)
  const { epoch, randomness, draw } = shown
  const { rosterSeed, rosterSize } = world.vault
  const drawTerms = { policy: terms.committee, deployment, epoch, randomness }
  return draws.once(canonicalJson({ ...drawTerms, roster: draw.roster && hashRoster(draw.roster.groups) }), () => {
    const drawn = drawAgain(draw, drawTerms, () => rosterOf(rosterSeed, rosterSize))
    return drawn.map(({ index }) => index).sort((a, b) => a - b)
  })
}
