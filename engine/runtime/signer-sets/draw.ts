import type { Hex } from 'viem'
import type { Store } from '../../adapters/prisma/store'
import type { EpochSeal } from '../../interfaces'
import { drawCommittee, type Entry } from '../../protocol/committee/draw'
import { epochDigest, type SealedDraw } from '../../protocol/committee/epoch-seal'
import { makeRoster, type Roster } from '../../protocol/committee/roster'
import type { CommitteePolicy } from '../../protocol/deploy/act'
import { rosterOf } from '../../simulator/roster'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import { unpackRoster } from '../simulator/roster'

/** The dependencies of a committee draw: the store, and the seed and size from which the initial roster is generated. */
export interface DrawDeps {
  store: Pick<Store, 'epoch'>
  roster: { seed: string; size: number }
}

/** `registrars` only sign the seals of early releases, which were stored without signatures. */
export type SealDeps = DrawDeps & Pick<RuntimeDeps, 'registrars'>

const rosters = createLruCachePerDeps<Roster>(3)
const draws = createLruCachePerDeps<{ drawn: Entry[]; draw: SealedDraw }>(500)

/** Returns an epoch’s roster, or null for an epoch that was sealed by a release that did not store rosters. */
function rosterIn({ store }: DrawDeps, { n, randomness, roster }: Pick<EpochSeal, 'n' | 'randomness' | 'roster'>): Roster | null {
  return roster && rosters(store).once(`${n}/${randomness}`, () => makeRoster(unpackRoster(roster)))
}

/** Draws a deployment’s committee for an epoch. Returns the members, and the proof with which workers and third parties repeat the draw. */
export function drawForEpoch(
  deps: DrawDeps,
  seal: EpochSeal,
  policy: CommitteePolicy,
  deployment: string,
): { drawn: readonly Entry[]; draw: SealedDraw } {
  const { n: epoch, randomness, gatekeepers } = seal
  return draws(deps.store).once(`${deployment}/${epoch}/${randomness}/${JSON.stringify(policy)}`, () => {
    const terms = { policy, deployment, epoch, randomness }
    const roster = rosterIn(deps, seal)
    const drawn = drawCommittee({ roster: roster?.entries ?? rosterOf(deps.roster.seed, deps.roster.size), ...terms })
    return { drawn, draw: { gatekeepers, roster: roster?.prove(drawn) ?? null } }
  })
}

/** Adds the registrars’ signatures over the epoch’s roster and randomness to a seal. */
export function signSeal(deps: SealDeps, seal: EpochSeal): EpochSeal {
  const { n: epoch, randomness } = seal
  const digest = epochDigest({ network: deps.roster.seed, epoch, randomness, roster: rosterIn(deps, seal)?.hash ?? null })
  return { ...seal, gatekeepers: deps.registrars.map(({ address, sign }) => ({ address, signature: sign(digest) })) }
}

/**
 * Returns a stored seal in the form that members accept. A seal from an earlier release has neither a roster nor signatures, and is signed
 * now. A seal that has a roster is never signed here: missing or wrong signatures on it mean tampering, and members refuse it.
 */
export const withSealSignatures = (deps: SealDeps, seal: EpochSeal): EpochSeal =>
  seal.roster === null && seal.gatekeepers.length === 0 ? signSeal(deps, seal) : seal

const seals = createLruCachePerDeps<Promise<EpochSeal>>(100)

/** Loads the seal under which an earlier draw was made. It is looked up by randomness too, because an epoch can be sealed again. */
export const loadSeal = (deps: SealDeps, n: number, randomness: Hex): Promise<EpochSeal> =>
  seals(deps).once(`${n}/${randomness}`, async () => {
    const seal = await deps.store.epoch(n, randomness)
    if (!seal) throw new Error(`Epoch ${n} has no seal.`)
    return withSealSignatures(deps, seal)
  })
