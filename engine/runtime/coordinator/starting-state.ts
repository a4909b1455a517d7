import type { StateSnapshot } from '../../interfaces'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { generationOf, operatorsOf } from '../../protocol/deploy/terms'
import { RUN_KINDS } from '../../protocol/record/run-status'
import { findBrick } from '../../workflow/compile/resolve'
import type { RuntimeDeps } from '../deps'
import { finalResultOf } from '../destinations/final-result'
import { checkCarry } from '../fence/check-carry'
import { carryState, findPendingCarry } from '../recovery/carry-state'
import { catchUpState } from '../recovery/catch-up'
import { advanceRun } from '../runs/advance'
import { deliveryOf, isLongExpired, stateReservedFault } from '../runs/delivered'
import { isPrepared, type LoadedRun, type LoadedVersion, loadRun } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { hasWrite, policyOfRun, policyOfVersion } from '../runs/policy'
import { failureOf, loadSlotResults } from '../runs/results/slot-results'
import { loadStateUse, locateState, type StateLocation, statesOf, writerOf } from '../runs/state'
import { targetReaderOf } from '../runs/target-reader'
import { checkUnsavedState } from '../runs/unsaved-state'
import { completeStateProof, hasQuorum } from './adopt-delivery'
import { ATTESTED_STATUSES } from './effects/effect'
import { checkNewGuard } from './new-guard'

/**
 * Chooses the state that a deployment’s next run starts from: the newest one, or the empty one after a reset.
 * @throws {Fault} `state_reserved`, `state_unavailable`, `state_unsaved`.
 */
export async function startingState(deps: RuntimeDeps, loaded: LoadedRun): Promise<StateLocation> {
  const { store, catalogue } = deps
  const { run, deployment, terms, version } = loaded
  const policy = policyOfVersion(catalogue, loaded, RUN_KINDS[run.kind].isQueued)
  if (policy.state === 'none') return { stateVersion: 0 }
  if (operatorsOf(terms)) await catchUpState(deps, loaded)
  await checkNewGuard(deps, loaded)
  let newest = await store.state(deployment.id)
  // Members also remember the reports of an earlier version, whatever this one does.
  const mayHaveDelivered = version.n > 1 || policy.writes.some(({ commitsState, isAtMostOnce }) => commitsState || isAtMostOnce)
  if (mayHaveDelivered) {
    await reconcileUndeliveredRun(deps, loaded, newest, policy.awaitsRecordedCalls)
    // A run that was retried may also have ended meanwhile.
    newest = await store.state(deployment.id)
  }
  const writer = generationOf(terms) === 2 ? await writerOf(deps, deployment.id, newest) : null
  const pending = await findPendingCarry(deps, loaded, newest, writer)
  if (!pending) return locateState(loaded, newest, writer)
  await checkCarry(deps, loaded)
  await carryState(deps, loaded, pending)
  return startingState(deps, loaded)
}

/**
 * Deals with the last run whose signed reports were not all delivered. A signed call counts as possibly executed until a final block shows
 * that it was delivered or has expired, and no run may choose its state before that. If someone else has delivered a report, that run’s
 * state is stored. With `awaitsRecordedCalls`, a run also waits for the call of the run whose state it starts from.
 * @throws {Fault} `state_reserved`, `state_unavailable`, `state_unsaved`.
 */
async function reconcileUndeliveredRun(
  deps: RuntimeDeps,
  loaded: LoadedVersion,
  newest: StateSnapshot,
  awaitsRecordedCalls: boolean,
): Promise<void> {
  const newestWriter = newest.run
  const id = await deps.store.lastUndeliveredRun(loaded.deployment.id, newestWriter)
  if (!id || (!awaitsRecordedCalls && id === newestWriter)) return
  const earlier = await loadRun(deps, id, ['failed', 'cancelled', 'settling', 'partly_settled'])
  // That run has just been completed.
  if (!earlier || !isPrepared(earlier)) return
  const { run } = earlier
  // A state from the nodes has superseded this run’s, and its writer may have no row that would end the search.
  const isEarlier = run.prepared.stateVersion + (run.prepared.stateOffset ?? 0) < newest.version
  if (isEarlier && id !== newestWriter && (await deps.store.recoveredState(run.deploymentId, newest.version))) return
  // The outcome of a run with a brick that has since been removed is unknown, which must not stop the version that replaced it.
  if (earlier.bundle.content.plan.steps.some(({ brick, version }) => !findBrick(deps.catalogue, brick, version))) return
  const outcome = await outcomeOf(deps, earlier)
  await checkUnsavedState(deps, earlier, outcome)
  const policy = policyOfRun(deps.catalogue, earlier)
  if (!policy.writes.some(({ commitsState }) => commitsState)) return
  const stateUse = await loadStateUse(deps, earlier, outcome)
  const isReserved = stateUse === 'reserved'
  const hasUnstoredState = id !== newestWriter
  // A state reset is the recovery for a chain that never shows the expiry, so in that case this engine’s clock decides whether a call has
  // expired.
  const isReset = loaded.terms.stateFrom !== undefined && run.version < loaded.version.n
  const runRef = { deployment: run.deploymentId, run: id }
  const nowMs = deps.clock.nowMs()
  let isDelivered = false
  for (const slot of await loadSlotResults(deps, id, outcome.reports)) {
    if (!hasWrite(policy, slot.report, 'commitsState')) continue
    const delivery = deliveryOf(slot.report, run.prepared)
    const reader = targetReaderOf(deps, delivery.chain)
    if (!reader || slot.state === 'delivered') isDelivered ||= slot.state === 'delivered'
    else if (!isReserved || !hasWrite(policy, slot.report, 'isAtMostOnce') || (isReset && nowMs > delivery.validUntilMs))
      isDelivered ||= hasUnstoredState && (await reader.isDelivered(runRef, delivery).catch(() => false))
    else if (hasUnstoredState || !isLongExpired(delivery, nowMs)) {
      const result = await finalResultOf(deps, reader, runRef, delivery)
      if (typeof result === 'string') throw stateReservedFault(id, delivery, result || failureOf(slot)?.message)
      isDelivered ||= result
    }
  }
  if (!isDelivered || !hasUnstoredState) return
  const signed = await deps.store.attestations(id)
  // Members do not insist on these states, so the run must not wait for their proof.
  if (!hasQuorum(earlier, signed, OUTCOME_SLOT) && (isReset || isEarlier || stateUse === 'reusable')) return
  const attestations = await completeStateProof(deps, earlier, signed)
  // The wake-up makes the engine record the delivery on the run.
  const change = { ...statesOf(outcome, run.prepared), attestations, wakeMs: deps.clock.nowMs() }
  await advanceRun(deps, { run: id, from: [...ATTESTED_STATUSES, 'cancelled'], ...change })
}
