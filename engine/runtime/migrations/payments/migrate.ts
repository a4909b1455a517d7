// Releases up to 0.5.0 stored a failed Safe report or run only as an open item. This one-time migration gives such items their payments.
// It needs runs and chains, so SQL cannot do it. Each step is idempotent, and several engines may run it at once.

import { backoffDelayMs, Fault } from '../../../../bricks/kit'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { type PollLoop, startPollLoop } from '../../async/poll-loop'
import { markProgress } from '../../async/stuck-loops'
import { untilAborted } from '../../async/wait-at-most'
import { adoptItem } from './adopt-item'
import { adoptListRows } from './adopt-list-rows'
import type { MigrationDeps } from './find-payments'

const FIRST_RETRY_MS = 5_000
const MAX_RETRY_MS = 600_000

/** Runs the migration if the database needs it, and retries with backoff until it is complete. */
export function startPaymentMigration(deps: MigrationDeps): PollLoop & { hasTried(): boolean } {
  const { store, clock } = deps
  const onError = (message: string) => deps.log(`Migrating payments: ${message}`)
  let failures = 0
  let hasTried = false
  const loop = startPollLoop({ clock, onError, retryMs: FIRST_RETRY_MS }, async ({ signal }) => {
    try {
      const isDue = await store.hasPaymentsToMigrate()
      const isComplete = !isDue || (await untilAborted(signal, migratePayments(deps, signal)))
      if (!isComplete) return backoffDelayMs(failures++, FIRST_RETRY_MS, MAX_RETRY_MS)
      if (isDue) await store.finishPaymentMigration()
      return DAY_MS
    } finally {
      hasTried = true
    }
  })
  return { ...loop, hasTried: () => hasTried }
}

/** Each item keeps its run, slot, time and cause, so no alert is sent. Returns false if an error has left work for another attempt. */
export async function migratePayments(deps: MigrationDeps, signal?: AbortSignal): Promise<boolean> {
  let isComplete = true
  const logFailure = (subject: string) => (error: unknown) => {
    isComplete = false
    deps.log(`Migrating the payments of ${subject}: ${Fault.from(error).message}`)
  }
  // Rows come first, because a report leaves a row alone if both are polled.
  for (const { version, endedRuns: _, ...job } of await deps.store.jobsWithUnpaidPayments(0)) {
    if (signal?.aborted) return false
    markProgress(signal)
    await adoptListRows(deps, job, version).catch(logFailure(`deployment ${job.deployment}`))
  }
  for (const item of await deps.store.unmigratedItems()) {
    if (signal?.aborted) return false
    markProgress(signal)
    await adoptItem(deps, item).catch(logFailure(`run ${item.run}`))
  }
  return isComplete
}
