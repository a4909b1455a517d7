import type { Hex } from 'viem'
import { canonicalJson } from '../../../bricks/kit'
import type { Store } from '../../adapters/prisma/store'
import type { Prepared, RunChange, SignedDelivery, StateSnapshot } from '../../interfaces'
import { OUTCOME_SLOT, type Outcome } from '../../protocol/attest/attestation'
import { writeTrackersOf } from '../../protocol/attest/write-trackers'
import { operatorsOf } from '../../protocol/deploy/terms'
import { cachePerPlan } from '../../protocol/evaluate/per-plan'
import { anyJson } from '../../protocol/observe/storable'
import type { Bundle } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import type { RuntimeDeps } from '../deps'
import { deliveryOf } from './delivered'
import { type LoadedVersion, loadVersion, type PreparedRun } from './load'
import { usesOutbox } from './outbox'

/** Locates a run’s state: the version that members sign, and the offset to add to get the version of its database row. */
export type StateLocation = Pick<Prepared, 'stateVersion' | 'stateOffset'>

/** The fields of a state’s proof that only a drawn committee needs. */
export const NO_DRAW = { epoch: 0, randomness: '0x', epochBlock: '0', draw: null } as const

const statefulBricksOf = cachePerPlan((steps, catalogue) =>
  steps.flatMap(({ brick, version }) => findBrick(catalogue, brick, version) ?? []).filter(({ stateful }) => stateful),
)

const statefulBricks = (catalogue: Catalogue, { content }: Bundle) => statefulBricksOf(content.plan.steps, catalogue)

/** Whether a workflow remembers anything between runs. */
export const isStateful = (catalogue: Catalogue, bundle: Bundle): boolean => statefulBricks(catalogue, bundle).length > 0

/** Whether a workflow’s state only records what it last wrote, as that of Deviation and Jump limit does. */
export const tracksWritesOnly = (catalogue: Catalogue, bundle: Bundle): boolean =>
  statefulBricks(catalogue, bundle).every(({ state }) => state?.reads === 'settled')

/**
 * Returns the writes whose delivery to one target makes a run store its state, even if its other reports fail. Usually that is every write,
 * because a counter that ran twice would repeat its action on the other targets. Deviation’s state is dropped instead, so that the next
 * run writes again, unless a Jump limit needs the delivered value as its reference.
 */
export function writesThatStoreState(catalogue: Catalogue, bundle: Bundle): string[] {
  const writes = bundle.content.settlements.map(({ node }) => node)
  if (!tracksWritesOnly(catalogue, bundle)) return writes
  const tracked = writeTrackersOf(bundle.content.plan.steps, catalogue).flatMap(({ outputs }) => outputs)
  return writes.filter((node) => tracked.includes(node))
}

/** Whether a workflow has a brick such as Perform once. */
export const preventsRepeats = (catalogue: Catalogue, bundle: Bundle): boolean =>
  statefulBricks(catalogue, bundle).some((brick) => brick.state?.preventsRepeats)

/** Whether a workflow has a brick such as Only once, after whose write no other may follow. */
const writesOnce = (catalogue: Catalogue, bundle: Bundle): boolean =>
  statefulBricks(catalogue, bundle).some((brick) => brick.state?.writesOnce)

/** Whether later runs must treat a report as a call. A feed write cannot be repeated to any effect, unless it must be the only one. */
export const countsAsCall = (catalogue: Catalogue, bundle: Bundle, { isFeed }: Pick<SignedDelivery, 'isFeed'>): boolean =>
  !isFeed || writesOnce(catalogue, bundle)

/** Whether another run from the state `from` could repeat what this outcome does. It cannot if the state is unchanged or only tracks writes. */
export const consumesState = (catalogue: Catalogue, bundle: Bundle, { state }: Outcome, from: Pick<StateSnapshot, 'values'>): boolean =>
  preventsRepeats(catalogue, bundle) || (!tracksWritesOnly(catalogue, bundle) && canonicalJson(state) !== canonicalJson(from.values))

/** Whether a run signed a call that another run from the same state could repeat. */
export async function reservesState(
  { store, catalogue }: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  { run, bundle }: PreparedRun,
  outcome: Outcome,
): Promise<boolean> {
  const hasCall = outcome.reports.some((report) => countsAsCall(catalogue, bundle, deliveryOf(report, run.prepared)))
  if (!hasCall || tracksWritesOnly(catalogue, bundle)) return false
  return consumesState(catalogue, bundle, outcome, await loadState(store, run.deploymentId, run.prepared))
}

/**
 * Removes the state from the outcome of a run that was delivered after it had ended, if later runs did not wait for it. Storing it would take
 * the version that a later run’s state needs.
 */
export async function withoutLateState(
  deps: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  loaded: PreparedRun,
  outcome: Outcome,
): Promise<Outcome> {
  const { store, catalogue } = deps
  const { run, bundle } = loaded
  if (usesOutbox(catalogue, loaded) || tracksWritesOnly(catalogue, bundle) || (await reservesState(deps, loaded, outcome))) return outcome
  if (!(await store.events(run.id, 0)).some(({ type }) => type === 'run.ended')) return outcome
  // Until a later run has started from the old state, members accept only the new one.
  const isChanged = consumesState(catalogue, bundle, outcome, await loadState(store, run.deploymentId, run.prepared))
  return isChanged && !(await store.hasNewerAttestation(run, OUTCOME_SLOT)) ? outcome : { ...outcome, state: {} }
}

/** Whether a later run is in progress that did not wait for this one, so that it is not yet known which of them stores the next state. */
export async function isNextStateUndecided(
  deps: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  loaded: PreparedRun,
  outcome: Outcome,
): Promise<boolean> {
  const { store, catalogue } = deps
  if (usesOutbox(catalogue, loaded) || tracksWritesOnly(catalogue, loaded.bundle) || (await reservesState(deps, loaded, outcome)))
    return false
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
  } = await loadVersion({ store }, deployment, writer.version)
  return {
    termsNonce: signedAct.act.nonce,
    hasOperators: 'operators' in terms.committee,
    stateOffset: writer.prepared?.stateOffset ?? 0,
    isRecovered: false,
  }
}

/** Locates the state that a version’s next run starts from: the newest snapshot, which `writer` signed, or the empty state after a reset. */
export function locateState({ terms, version }: LoadedVersion, newest: StateSnapshot, writer: StateWriter | null): StateLocation {
  if (!writer) return { stateVersion: newest.version }
  // Nodes cannot verify what simulated workers signed, so the state is also reset when a deployment changes over to operators.
  const switchesToOperators = operatorsOf(terms) && !writer.hasOperators
  const isReset = switchesToOperators || (terms.stateFrom === 0 && writer.termsNonce < version.signedAct.act.nonce)
  const stateOffset = isReset ? newest.version : writer.stateOffset
  return { stateVersion: newest.version - stateOffset, ...(stateOffset === 0 ? {} : { stateOffset }) }
}
