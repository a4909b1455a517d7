import type { RunChange } from '../../interfaces'
import type { Attestation, Outcome } from '../../protocol/attest/attestation'
import { batchOf } from '../../protocol/settle/safe-batch/batch'
import type { RuntimeDeps } from '../deps'
import { destinationOf } from '../destinations'
import { findCallHolds } from '../fence/check-calls'
import { unrecordedSinceMs } from '../relayer/written-before-restore'
import { advanceRun } from '../runs/advance'
import { finishIfSettled } from '../runs/finish'
import type { AttestedRun, PreparedRun } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { policyOfRun, ruleOf } from '../runs/policy'
import { stepsBeforeSettlement } from '../runs/precedes-settlement'
import { failureOf, loadSlotResults, pollIntervalMs, type SlotResult } from '../runs/results/slot-results'
import { loadReviewedSlots } from '../runs/safe/review-batches'
import { loadStateUse, statesOf } from '../runs/state'
import { unblocksOnceSigned } from '../runs/unblock'
import { checkUndelivered } from './follow-reports'
import { withoutHeldCalls } from './hold-calls'
import { reportTimesOf } from './queued-start'

/**
 * Step 6 of a run that has just been attested: moves it to `settling` and stores `change`, which holds the attestations. With a single
 * report that is no Safe’s batch, no effects and no restore to consider, its destination may store the settlement in the same transaction.
 * Returns the run if `settle` must still be called, else null.
 */
export async function settleAttested(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  outcome: Outcome,
  attestations: Attestation[],
  change: Partial<RunChange>,
): Promise<AttestedRun | null> {
  const { run } = loaded
  const policy = policyOfRun(deps.catalogue, loaded)
  const { stateStoredAt, nextRunAfter } = ruleOf(policy, outcome.reports)
  const letsNextStart = unblocksOnceSigned(policy, outcome.reports)
  const early = { ...(stateStoredAt === 'signed' && statesOf(outcome, run.prepared)), ...(letsNextStart && { release: true as const }) }
  const transition = { ...change, ...early, ...(await reportTimesOf(deps, loaded, outcome)), from: ['attesting'], to: 'settling' } as const
  const [report, ...others] = outcome.reports
  const deliverImmediately = report && destinationOf(report.chain).deliverImmediately
  // An upload that could not start has no effect row, but still holds the reports back.
  const hasEffects = change.effects || stepsBeforeSettlement(deps.catalogue, loaded.bundle).length > 0
  const isSimple =
    others.length === 0 && !hasEffects && (run.turn === null ? unrecordedSinceMs(run, deps.gaps) === null : !deps.gaps?.length)
  // Sending may hang, or wait for a feed’s creation, and the next run must not wait for that.
  const isNextRunWaiting = nextRunAfter === 'signed' || nextRunAfter === 'mined'
  // Later runs need these signatures to prove their state, so the signatures are stored before an RPC node can see them.
  if (
    !deliverImmediately ||
    !isSimple ||
    batchOf(report) ||
    isNextRunWaiting ||
    (await loadStateUse(deps, loaded, outcome)) === 'reserved' ||
    (await findCallHolds(deps, loaded, outcome.reports)).size > 0
  ) {
    const isStored = await advanceRun(deps, { ...transition, run: run.id })
    return isStored ? { ...loaded, run: { ...run, status: 'settling', waitsFor: null, letsNextStart }, attestations } : null
  }
  await deliverImmediately(deps, loaded, report, attestations, transition)
  return null
}

/**
 * Step 6 of a run: hands each unsent report to its chain’s destination. It is idempotent and may be repeated until the reports expire.
 * Returns the time of the next retry in Unix ms, or null if there is nothing to retry.
 */
export async function settle(deps: RuntimeDeps, loaded: AttestedRun): Promise<number | null> {
  const { id } = loaded.run
  const [outcome, attestations] = await Promise.all([outcomeOf(deps, loaded), loaded.attestations ?? deps.store.attestations(id)])
  const before = await loadReviewedSlots(deps, loaded, outcome.reports, 'unsent')
  const unsent = await withoutHeldCalls(
    deps,
    loaded,
    outcome,
    before.filter(({ state }) => state === 'unsent'),
  )
  const deliver = (chain: string) => {
    const slots = unsent.filter(({ report }) => report.chain === chain)
    return destinationOf(chain).deliver(deps, loaded, slots, attestations)
  }
  // Chains are handled concurrently, so that one that hangs cannot make another’s reports expire.
  const results = await Promise.all([...new Set(unsent.map(({ report }) => report.chain))].map(deliver))
  const failures = results.flatMap((result) => result.failures)
  const waits = failures.map(({ waitMs }) => waitMs)
  let isUnconfirmed = false
  if (failures.length > 0 || before.some((slot) => slot.state === 'expired' || failureOf(slot) || slot.settlement?.delivered === false)) {
    const isStuck = (slot: SlotResult) => slot.state === 'unsent' || slot.state === 'expired' || failureOf(slot)
    const stuck = (await loadSlotResults(deps, id, outcome.reports)).filter(isStuck)
    const { events, isWaiting, isIncomplete } = await checkUndelivered(deps, loaded, stuck)
    if (events.length > 0 && (await advanceRun(deps, { run: id, from: ['settling'], events }))) return deps.clock.nowMs()
    isUnconfirmed = isIncomplete
    if (isWaiting || isIncomplete) waits.push(...stuck.filter(failureOf).map((slot) => pollIntervalMs(deps, slot)))
  }
  if (await finishIfSettled(deps, id, { isUnconfirmed })) return null
  const hasProgressed = results.some((result) => result.hasProgressed)
  const reason = [...new Set(failures.map((failure) => failure.reason))].join(' ')
  const waitsFor = failures.length > 0 ? 'relayer' : null
  const isOutdated = waitsFor !== loaded.run.waitsFor || reason !== loaded.run.reason
  if (waitsFor || (hasProgressed && isOutdated)) await advanceRun(deps, { run: id, from: ['settling'], waitsFor, reason })
  return waits.length === 0 ? null : deps.clock.nowMs() + Math.min(...waits)
}
