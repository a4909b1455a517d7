import { Fault } from '../../../bricks/kit'
import { dropsSimulatedState } from '../../protocol/deploy/terms'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import type { RuntimeDeps } from '../deps'
import { finalResultOf } from '../destinations/final-result'
import { advanceRun } from '../runs/advance'
import { deliveryOf, stateReservedFault } from '../runs/delivered'
import { isPrepared, type LoadedRun, type LoadedVersion, loadRun, type PreparedRun } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { failureOf, loadSlotResults } from '../runs/results/slot-results'
import { targetReaderOf } from '../runs/target-reader'
import { ATTESTED_STATUSES } from './effects/effect'

const guardsOf = (catalogue: Catalogue, { bundle }: LoadedVersion): string[] =>
  bundle.content.plan.steps.flatMap(({ id, brick, version }) => (findBrick(catalogue, brick, version)?.state?.preventsRepeats ? id : []))

/** Whether a Perform once of `next` knows nothing of the calls of `earlier`: it is new or renamed, or the state was reset. */
export function hasNewGuard(catalogue: Catalogue, next: LoadedVersion, earlier: LoadedVersion): boolean {
  if (next.terms.stateFrom !== undefined || dropsSimulatedState(earlier.terms, next.terms)) return true
  return guardsOf(catalogue, next).some((id) => !guardsOf(catalogue, earlier).includes(id))
}

/**
 * Ends a run whose Perform once starts empty, unless every call of the earlier versions was final or expired by its due time. The run checks
 * the block of that time, so waiting would not help it.
 * @throws {Fault} `state_reserved`, which is not retryable.
 */
export async function checkNewGuard(deps: RuntimeDeps, loaded: LoadedRun): Promise<void> {
  const { store, catalogue } = deps
  const { run } = loaded
  if (run.version === 1 || guardsOf(catalogue, loaded).length === 0) return
  // A run that failed with too few signatures is not followed, but a dishonest member could complete its report.
  const ids = [
    ...(await store.unconcludedRuns(run.deploymentId, run.version, run.dueMs)),
    await store.lastUndeliveredRun(run.deploymentId, null),
  ]
  for (const id of new Set(ids.flatMap((one) => one ?? []))) {
    const earlier = await loadRun(deps, id, [...ATTESTED_STATUSES, 'cancelled'])
    if (!earlier || !isPrepared(earlier) || earlier.run.version >= run.version || !hasNewGuard(catalogue, loaded, earlier)) continue
    // The outcome of a run with a brick that has since been removed is unknown, which must not stop the version that replaced it.
    if (earlier.bundle.content.plan.steps.every(({ brick, version }) => findBrick(catalogue, brick, version)))
      await checkCalls(deps, loaded, earlier)
  }
}

async function checkCalls(deps: RuntimeDeps, { run, terms }: LoadedRun, earlier: PreparedRun) {
  const { id, deploymentId, prepared, endedMs, retryingSinceMs, wakeMs } = earlier.run
  const nowMs = deps.clock.nowMs()
  for (const slot of await loadSlotResults(deps, id, (await outcomeOf(deps, earlier)).reports)) {
    const delivery = deliveryOf(slot.report, prepared)
    const reader = targetReaderOf(deps, delivery.chain)
    if (delivery.isFeed || !reader) continue
    if (slot.state === 'delivered') {
      if ((retryingSinceMs ?? endedMs ?? nowMs) >= run.dueMs) throw deliveredLateFault(id)
      continue
    }
    // A state reset is the recovery for a chain that never shows the expiry, so there this engine’s clock decides.
    const isGivenUp = terms.stateFrom !== undefined && nowMs > delivery.validUntilMs
    const runRef = { deployment: deploymentId, run: id }
    const result = isGivenUp
      ? await reader.isDelivered(runRef, delivery).catch(() => false)
      : await finalResultOf(deps, reader, runRef, delivery)
    if (typeof result === 'string') throw stateReservedFault(id, delivery, result || failureOf(slot)?.message, false)
    // A run that is not followed never records the delivery, so only the time since its expiry shows that the delivery is old.
    if (!result || (wakeMs === null && endedMs !== null && run.dueMs > delivery.validUntilMs + MAX_FINALITY_MS)) continue
    await advanceRun(deps, { run: id, from: [...ATTESTED_STATUSES, 'cancelled'], wakeMs: nowMs })
    throw deliveredLateFault(id)
  }
}

const MAX_FINALITY_MS = 3_600_000

const deliveredLateFault = (run: string): Fault =>
  new Fault(
    'state_reserved',
    `The call of run ${run} was not final when this run was due, and this version’s Perform once does not know of it.`,
    {
      remedy: 'No action is needed: a later run checks a newer block.',
    },
  )
