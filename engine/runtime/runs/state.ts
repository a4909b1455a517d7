import type { Hex } from 'viem'
import { canonicalJson } from '../../../bricks/kit'
import type { Store } from '../../adapters/prisma/store'
import type { Prepared, RunChange, StateSnapshot } from '../../interfaces'
import { OUTCOME_SLOT, type Outcome } from '../../protocol/attest/attestation'
import type { DeliveryPolicy } from '../../protocol/delivery/policy'
import { operatorsOf } from '../../protocol/deploy/terms'
import { anyJson } from '../../protocol/observe/storable'
import type { RuntimeDeps } from '../deps'
import { loadSignedVersion, type PreparedRun, type SignedVersion } from './load'
import { hasWrite, policyOfRun, ruleOf } from './policy'

type Deps = Pick<RuntimeDeps, 'store' | 'catalogue'>

/** Locates a run’s state: the version that members sign, and the offset to add to get the version of its database row. */
export type StateLocation = Pick<Prepared, 'stateVersion' | 'stateOffset'>

/** The fields of a state’s proof that only a drawn committee needs. */
export const NO_DRAW = { epoch: 0, randomness: '0x', epochBlock: '0', draw: null } as const

/**
 * What a run does with the state that it started from.
 * - `reusable`: another run from that state would repeat nothing, because the state is unchanged or only tracks writes.
 * - `consumed`: another run from it would count or write the same thing again.
 * - `reserved`: it would repeat a write that must happen at most once, so it must wait until that write has expired.
 */
type StateUse = 'reusable' | 'consumed' | 'reserved'

/** Applies a delivery policy to the outcome of a run that started from the state `from`. */
export function stateUseOf(policy: DeliveryPolicy, { state, reports }: Outcome, from: Pick<StateSnapshot, 'values'>): StateUse {
  const isConsumed = policy.state === 'guard' || (policy.state === 'history' && canonicalJson(state) !== canonicalJson(from.values))
  if (!isConsumed) return 'reusable'
  return reports.some((report) => hasWrite(policy, report, 'isAtMostOnce')) ? 'reserved' : 'consumed'
}

/** Does the same for a stored run. */
export async function loadStateUse({ store, catalogue }: Deps, loaded: PreparedRun, outcome: Outcome): Promise<StateUse> {
  const { deploymentId, prepared } = loaded.run
  const policy = policyOfRun(catalogue, loaded)
  return stateUseOf(policy, outcome, policy.state === 'history' ? await loadState(store, deploymentId, prepared) : { values: {} })
}

/** Whether a later run may start from the same state as this one, so that either of them may store the next state. */
async function competesForNextState(deps: Deps, loaded: PreparedRun, outcome: Outcome): Promise<boolean> {
  const policy = policyOfRun(deps.catalogue, loaded)
  if (policy.state === 'last_write' || loaded.run.letsNextStart || ruleOf(policy, outcome.reports).stateStoredAt === 'signed') return false
  return (await loadStateUse(deps, loaded, outcome)) !== 'reserved'
}

/**
 * Removes the state from the outcome of a run that was delivered after it had ended, if later runs did not wait for it. Storing it would take
 * the version that a later run’s state needs.
 */
export async function withoutLateState(deps: Deps, loaded: PreparedRun, outcome: Outcome): Promise<Outcome> {
  const { store } = deps
  const { run } = loaded
  if (!(await competesForNextState(deps, loaded, outcome))) return outcome
  if (!(await store.events(run.id, 0)).some(({ type }) => type === 'run.ended')) return outcome
  // Until a later run has started from the old state, members accept only the new one.
  const isChanged = (await loadStateUse(deps, loaded, outcome)) === 'consumed'
  return isChanged && !(await store.hasNewerAttestation(run, OUTCOME_SLOT)) ? outcome : { ...outcome, state: {} }
}

/** Whether a later run is in progress that did not wait for this one, so that it is not yet known which of them stores the next state. */
export async function isNextStateUndecided(deps: Deps, loaded: PreparedRun, outcome: Outcome): Promise<boolean> {
  const { store } = deps
  if (!(await competesForNextState(deps, loaded, outcome))) return false
  return (await store.hasNewerRunInProgress(loaded.run)) && !(await store.hasNewerAttestation(loaded.run, OUTCOME_SLOT))
}

/** Loads the snapshot that a run starts from, under the version that members signed. */
export async function loadState(
  store: Pick<Store, 'state'>,
  deployment: Hex,
  { stateVersion, stateOffset = 0 }: StateLocation,
): Promise<StateSnapshot> {
  if (stateVersion === 0) return { version: 0, values: {}, run: null }
  const snapshot = await store.state(deployment, stateVersion + stateOffset)
  return { ...snapshot, version: snapshot.version - stateOffset }
}

/** Returns the change that stores the new values of the run’s stateful steps, for the next run to start from. */
export function statesOf({ state, stateVersion }: Outcome, location: StateLocation | null): Pick<RunChange, 'states'> {
  const version = stateVersion + (location?.stateOffset ?? 0)
  const states = Object.entries(state).map(([step, value]) => ({ step, version, value: anyJson.parse(value) }))
  return states.length > 0 ? { states } : {}
}

/** Who signed a stored snapshot. `stateOffset` is the difference between its row and its signed version. */
export interface StateWriter {
  termsNonce: number
  hasOperators: boolean
  stateOffset: number
  /** Whether the snapshot came from nodes, not from a run of this database. */
  isRecovered: boolean
}

/** Returns who signed a snapshot as `store.state` returned it, or null for the empty state. */
export async function writerOf(
  { store }: Pick<RuntimeDeps, 'store'>,
  deployment: Hex,
  { version, run }: StateSnapshot,
): Promise<StateWriter | null> {
  if (!run) return null
  const [writer, recovered] = await Promise.all([store.run(run), store.recoveredState(deployment, version)])
  if (recovered)
    return {
      termsNonce: recovered.proof.signedAct.act.nonce,
      hasOperators: true,
      stateOffset: version - recovered.version,
      isRecovered: true,
    }
  if (!writer) return null
  const {
    terms,
    version: { signedAct },
  } = await loadSignedVersion({ store }, deployment, writer.version)
  return {
    termsNonce: signedAct.act.nonce,
    hasOperators: 'operators' in terms.committee,
    stateOffset: writer.prepared?.stateOffset ?? 0,
    isRecovered: false,
  }
}

/** Locates the state that a version’s next run starts from: the newest snapshot, which `writer` signed, or the empty state after a reset. */
export function locateState({ terms, version }: SignedVersion, newest: StateSnapshot, writer: StateWriter | null): StateLocation {
  if (!writer) return { stateVersion: newest.version }
  // Nodes cannot verify what simulated workers signed, so a state that they have not taken over is reset too.
  const switchesToOperators = operatorsOf(terms) && !writer.hasOperators
  const isReset = switchesToOperators || (terms.stateFrom === 0 && writer.termsNonce < version.signedAct.act.nonce)
  const stateOffset = isReset ? newest.version : writer.stateOffset
  return { stateVersion: newest.version - stateOffset, ...(stateOffset === 0 ? {} : { stateOffset }) }
}
