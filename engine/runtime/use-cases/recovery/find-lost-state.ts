import type { Hex } from 'viem'
import { ANCHOR_ADDRESS } from '../../../contracts/addresses.gen'
import type { ActChange, NewRun, RecalledDeployment } from '../../../interfaces'
import { quorumOfTerms } from '../../../protocol/deploy/terms'
import { lostWorkRun } from '../../../protocol/record/lost-work'
import { guardedWritesOf } from '../../fence/guarded-calls'
import type { LoadedVersion } from '../../runs/load'
import { policyOfVersion } from '../../runs/policy'
import { registeredSet } from '../../signer-sets/registered-sets'
import type { CaseDeps } from '../deps'

type Version = Pick<LoadedVersion, 'bundle' | 'terms'>

/** The open item of a lost state, and the searches for the calls that only this state knew. */
interface LostState {
  run: NewRun
  searches: NonNullable<ActChange['deployment']['lostStateSearches']>
}

const STATE_LOST = {
  code: 'state_lost',
  reason:
    'The workflow starts from the empty state, because its operators had not taken over the state of the simulated workers. If those workers made calls, further calls wait until you resume them.',
  remedy:
    'If a backup has the deployment, restore it and recover the deployment there before it runs here. Otherwise, check what the workflow could repeat, and then dismiss this item.',
}

/**
 * Returns what a recovery must store if the operators have yet to take over the state of simulated workers, and null otherwise. It is for a
 * deployment that is new here. A backup that has the deployment also has a state, and the search after its restore finds the later calls.
 * `copies` are the nodes’ answers to the transfer, because those to the owner’s request never have a state.
 * @throws {Fault} the chains’ errors.
 */
export async function findLostState(
  deps: CaseDeps,
  version: Version,
  copies: readonly RecalledDeployment[],
  place: Parameters<typeof lostWorkRun>[0],
): Promise<LostState | null> {
  const { catalogue } = deps
  const { terms } = version
  if (!terms.carriesState || policyOfVersion(catalogue, version).state === 'none') return null
  // Operators take over a state before their first run, so a run without one shows that there was none.
  const takenOver = copies.filter(({ state, lastRunMs }) => state !== null || lastRunMs !== null)
  if (takenOver.length > quorumOfTerms(terms).f) return null
  const chains = [...new Set(guardedWritesOf(catalogue, version).map(({ chain }) => chain))]
  const searches = await Promise.all(chains.map(async (chain) => ({ chain, fromMs: await readStartMs(deps, place.deployment, chain) })))
  return { run: lostWorkRun(place, STATE_LOST), searches }
}

/** Returns a time before a deployment’s first call on a chain. A search on a Substrate chain ends by itself at the account’s first run. */
async function readStartMs({ chains, clock }: CaseDeps, deployment: Hex, chainId: string): Promise<number> {
  const chain = chains.get(chainId)
  if (!chain) return 0
  const firstSet = await registeredSet(chain, ANCHOR_ADDRESS, deployment, 1)
  return firstSet?.atMs || clock.nowMs()
}
