import { mapConcurrent } from '../../async/map-concurrent'
import { type PollLoop, startPollLoop } from '../../async/poll-loop'
import { markProgress } from '../../async/stuck-loops'
import { untilAborted } from '../../async/wait-at-most'
import type { RuntimeDeps } from '../../deps'
import { checkPaydays } from '../../paydays/check-paydays'
import { reviewUnpaidPayments } from '../../runs/safe/review-unpaid'
import { restoredMsOf } from '../watermark'
import { checkRecoveredCalls } from './check-calls'
import { recallCalls } from './recall-calls'

const INTERVAL_MS = 5_000
const MIGRATION_WAIT_MS = 200

/** Recalls the calls of transferred and restored deployments, and checks the calls, paydays and unpaid payments. It is idempotent. */
export async function reconcileCalls(deps: RuntimeDeps, signal?: AbortSignal): Promise<void> {
  await mapConcurrent(await deps.store.dueRecalls(restoredMsOf(deps)), async (due) => {
    if (!signal?.aborted) await recallCalls(deps, due)
    markProgress(signal)
  })
  // The time is fixed, so that a pass ends even if a slow chain lets the first calls become due again.
  const dueMs = deps.clock.nowMs()
  for (let hasMore = true; hasMore && !signal?.aborted; ) hasMore = await checkRecoveredCalls(deps, dueMs, signal)
  // Paydays come last, because one whose call the nodes have returned needs no second item.
  await checkPaydays(deps, signal)
  await reviewUnpaidPayments(deps)
}

/** Starts the loop that makes every call which nodes have signed, and every payday, either a delivery or an open item. */
export function startRecallLoop(deps: RuntimeDeps, hasMigratedPayments: () => boolean): PollLoop {
  const onError = (message: string) => deps.log(`Recovering calls from nodes: ${message}`)
  return startPollLoop({ clock: deps.clock, onError, retryMs: INTERVAL_MS }, async ({ signal }) => {
    // A recovered call is checked as final only once, so its item must have its payments by then.
    if (!hasMigratedPayments()) return MIGRATION_WAIT_MS
    await untilAborted(signal, reconcileCalls(deps, signal))
    return INTERVAL_MS
  })
}
