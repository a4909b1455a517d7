import type { Hex } from 'viem'
import { ANCHOR_ADDRESS } from '../../../contracts/addresses.gen'
import type { ActChange, NewRun, RecalledDeployment } from '../../../interfaces'
import { operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import { lostWorkRun } from '../../../protocol/record/lost-work'
import { guardedWritesOf } from '../../fence/guarded-calls'
import type { LoadedVersion } from '../../runs/load'
import { policyOfVersion } from '../../runs/policy'
import { registeredSet } from '../../signer-sets/registered-sets'
import type { CaseDeps } from '../deps'

type Version = Pick<LoadedVersion, 'bundle' | 'terms'> & { deployment: Pick<LoadedVersion['deployment'], 'founders'> }
type Copy = Pick<RecalledDeployment, 'state' | 'lastRunMs' | 'emptyStartMs'>

/** The open item of a lost state, and the searches for the calls that only this state knew. */
interface LostState {
  run: NewRun
  searches: NonNullable<ActChange['deployment']['lostStateSearches']>
}

const CALLS_WAIT = 'If those workers made calls, further calls wait until you resume them.'
const LOST_NOW = {
  code: 'state_lost',
  reason: `The workflow starts from the empty state, because its operators had not taken over the state of the earlier workers. ${CALLS_WAIT}`,
  remedy:
    'If a backup has the deployment, restore it and recover the deployment there before it runs here. Otherwise, check what the workflow could repeat, and then dismiss this item.',
}
const LOST_EARLIER = {
  code: 'state_lost',
  reason: `The workflow lacks the state of the workers before its operators, because an earlier recovery had lost it. ${CALLS_WAIT}`,
  remedy: 'Check what the workflow could repeat, and then dismiss this item.',
}

/**
 * Returns what a recovery must store if the operators lack the state of earlier workers, and null otherwise. It is for a deployment that is
 * new here. A backup that has the deployment also has a state, and the search after its restore finds the later calls.
 * `copies` are the nodes’ answers to the transfer, because those to the owner’s request never have a state.
 * @throws {Fault} the chains’ errors.
 */
export async function findLostState(
  deps: CaseDeps,
  version: Version,
  copies: readonly Copy[],
  place: Parameters<typeof lostWorkRun>[0],
): Promise<LostState | null> {
  const { catalogue } = deps
  const loss = policyOfVersion(catalogue, version).state === 'none' ? null : findStateLoss(version, copies, place.atMs)
  if (!loss) return null
  const chains = [...new Set(guardedWritesOf(catalogue, version).map(({ chain }) => chain))]
  const searches = await Promise.all(
    chains.map(async (chain) => ({ chain, fromMs: await readStartMs(deps, place.deployment, chain), stateLostMs: loss.atMs })),
  )
  return { run: lostWorkRun(place, loss.isEarlier ? LOST_EARLIER : LOST_NOW), searches }
}

/** Decides whether this recovery or an earlier one has lost the state of the workers before the operators, and when. */
export function findStateLoss(
  { terms, deployment: { founders = [] } }: Omit<Version, 'bundle'>,
  copies: readonly Copy[],
  nowMs: number,
): { atMs: number; isEarlier: boolean } | null {
  // An upgrade need not repeat `carriesState`, but the founders still show that other workers came first.
  const hadOtherWorkers = terms.carriesState || (operatorsOf(terms) ?? []).some(({ address }) => !founders.includes(address))
  if (!hadOtherWorkers || terms.stateFrom === 0) return null
  const { f } = quorumOfTerms(terms)
  // Operators take over a state before their first run, so a run without one shows that there was none.
  const started = copies.filter(({ state, lastRunMs }) => state !== null || lastRunMs !== null)
  if (started.length <= f) return { atMs: nowMs, isEarlier: false }
  const emptyStarts = copies.flatMap(({ emptyStartMs }) => emptyStartMs ?? [])
  if (emptyStarts.length <= f) return null
  // No signature covers these times, and a later one only makes more calls count as unknown.
  return { atMs: Math.min(Math.max(...emptyStarts), nowMs), isEarlier: true }
}

/** Returns a time before a deployment’s first call on a chain. A search on a Substrate chain ends by itself at the account’s first run. */
async function readStartMs({ chains, clock }: CaseDeps, deployment: Hex, chainId: string): Promise<number> {
  const chain = chains.get(chainId)
  if (!chain) return 0
  const firstSet = await registeredSet(chain, ANCHOR_ADDRESS, deployment, 1)
  return firstSet?.atMs || clock.nowMs()
}
