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
type Copy = Pick<RecalledDeployment, 'state' | 'lastRunMs' | 'stateLostMs'>

/** The open item of a lost state, and the searches for the calls that only this state knew. */
interface LostState {
  run: NewRun
  searches: NonNullable<ActChange['deployment']['lostStateSearches']>
}

const CALLS_WAIT = 'If those workers made calls, further calls wait until you resume them.'
const LOST_NOW = {
  code: 'state_lost',
  reason: `The workflow may start from the empty state, because too few of its operators had taken over the state of the earlier workers. ${CALLS_WAIT}`,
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
  if (terms.stateFrom === 0) return null
  const { f } = quorumOfTerms(terms)
  // An upgrade need not repeat `carriesState`, but the founders still show that other workers came first.
  const foundingOperators = (operatorsOf(terms) ?? []).filter(({ address }) => founders.includes(address))
  const hadOtherWorkers = terms.carriesState || foundingOperators.length <= f
  // Operators take over a state before their first run, so a run without one shows that there was none.
  const started = copies.filter(({ state, lastRunMs }) => state !== null || lastRunMs !== null)
  if (hadOtherWorkers && started.length <= f) return { atMs: nowMs, isEarlier: false }
  // No signature covers these times, so the latest ones are skipped, as many as nodes may lie.
  const earlierMs = copies.flatMap(({ stateLostMs }) => stateLostMs ?? []).sort((a, b) => b - a)[f]
  return earlierMs === undefined ? null : { atMs: earlierMs, isEarlier: true }
}

/** Returns a time before a deployment’s first call on a chain. A search on a Substrate chain ends by itself at the account’s first run. */
async function readStartMs({ chains, clock }: CaseDeps, deployment: Hex, chainId: string): Promise<number> {
  const chain = chains.get(chainId)
  if (!chain) return 0
  const firstSet = await registeredSet(chain, ANCHOR_ADDRESS, deployment, 1)
  return firstSet?.atMs || clock.nowMs()
}
