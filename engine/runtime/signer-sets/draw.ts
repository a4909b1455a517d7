import type { Hex } from 'viem'
import { drawCommittee, type Entry } from '../../committee/draw'
import { epochDigest, type SealedDraw } from '../../committee/epoch-seal'
import { makeRoster, type Roster } from '../../committee/roster'
import type { CommitteePolicy } from '../../deploy/act'
import { rosterOf } from '../../network/roster'
import type { EpochSeal, Store } from '../../world'
import { createLruCachePerWorld } from '../async/lru-cache'
import { unpackRoster } from '../network/roster'
import type { RuntimeWorld } from '../world'

/** Where committees are drawn: the database, and the seed that the network follows from. */
export interface DrawWorld {
  store: Pick<Store, 'epoch'>
  roster: { seed: string; size: number }
}

const rosters = createLruCachePerWorld<Roster>(3)
const draws = createLruCachePerWorld<{ drawn: Entry[]; draw: SealedDraw }>(500)

/** An epoch’s roster; null for one that began before rosters were sealed. */
function rosterIn({ store }: DrawWorld, { n, randomness, roster }: Pick<EpochSeal, 'n' | 'randomness' | 'roster'>): Roster | null {
  return roster && rosters(store).once(`${n}/${randomness}`, () => makeRoster(unpackRoster(roster)))
}

/** The members whom an epoch draws for a deployment, with what they and strangers draw them again from. */
export function drawIn(
  world: DrawWorld,
  seal: EpochSeal,
  policy: CommitteePolicy,
  deployment: string,
): { drawn: readonly Entry[]; draw: SealedDraw } {
  const { n: epoch, randomness, gatekeepers } = seal
  return draws(world.store).once(`${deployment}/${epoch}/${randomness}/${JSON.stringify(policy)}`, () => {
    const terms = { policy, deployment, epoch, randomness }
    const roster = rosterIn(world, seal)
    const drawn = drawCommittee({ roster: roster?.entries ?? rosterOf(world.roster.seed, world.roster.size), ...terms })
    return { drawn, draw: { gatekeepers, roster: roster?.prove(drawn) ?? null } }
  })
}

/** Has the gatekeepers sign who may be drawn in an epoch and by which randomness. */
export function signSeal(world: RuntimeWorld, seal: EpochSeal): EpochSeal {
  const { n: epoch, randomness } = seal
  const digest = epochDigest({ network: world.roster.seed, epoch, randomness, roster: rosterIn(world, seal)?.hash ?? null })
  return { ...seal, gatekeepers: world.registrars.map(({ address, sign }) => ({ address, signature: sign(digest) })) }
}

/**
 * A stored seal as members take it. One that is older than gatekeepers’ signatures gets them now; it has no roster of its own. A roster without
 * signatures, or with those of another one, was put there by somebody else: members refuse it.
 */
export const standingSeal = (world: RuntimeWorld, seal: EpochSeal): EpochSeal =>
  seal.roster === null && seal.gatekeepers.length === 0 ? signSeal(world, seal) : seal

const seals = createLruCachePerWorld<Promise<EpochSeal>>(100)

/** The stored seal of an epoch that something was drawn in, by the randomness of that draw. */
export const sealThen = (world: RuntimeWorld, n: number, randomness: Hex): Promise<EpochSeal> =>
  seals(world).once(`${n}/${randomness}`, async () => {
    const seal = await world.store.epoch(n, randomness)
    if (!seal) throw new Error(`Epoch ${n} has no seal.`)
    return standingSeal(world, seal)
  })
