import { Fault } from '../../../bricks/kit'
import { createHttp } from '../../adapters/http'
import { fetchCollateral } from '../../adapters/intel/fetch-collateral'
import type { Store } from '../../adapters/prisma/store'
import type { Clock } from '../../interfaces'
import { type PollLoop, startPollLoop } from '../../runtime/async/poll-loop'

const POLL_MS = 10_000
const CLAIMS_PER_POLL = 10
const FIRST_RETRY_MS = 30_000
const MAX_RETRY_MS = 3_600_000

interface CollateralDeps {
  store: Pick<Store, 'dueEnclaveClaims' | 'saveCollateral'>
  clock: Clock
  log(message: string): void
}

/** Fetches Intel’s collateral for the claims that lack it, so that evidence verifies offline. Failures are retried with exponential backoff. */
export async function fetchDueCollateral({ store, clock, log }: CollateralDeps, service: string, signal?: AbortSignal): Promise<void> {
  const due = await store.dueEnclaveClaims(clock.nowMs(), CLAIMS_PER_POLL)
  if (due.length === 0) return
  const { platformOf } = await import('../../adapters/intel/verify-quote')
  // The admin has chosen the service, so it may be private. A quote only selects query parameters.
  const http = createHttp({ clock, allow: () => true })
  const abort = () => void http.close()
  signal?.addEventListener('abort', abort)
  try {
    for (const one of due)
      try {
        await store.saveCollateral(one, { collateral: await fetchCollateral(http, service, platformOf(one.claim.quote)) })
      } catch (error) {
        if (signal?.aborted) return
        await store.saveCollateral(one, { retryMs: clock.nowMs() + Math.min(FIRST_RETRY_MS * 2 ** one.failures, MAX_RETRY_MS) })
        log(`The quote of the node ${one.address} has no collateral yet, so its evidence cannot be verified. ${Fault.from(error).message}`)
      }
  } finally {
    signal?.removeEventListener('abort', abort)
    await http.close()
  }
}

/** Keeps calling {@link fetchDueCollateral}. The service is not contacted unless a node has reported a quote. */
export const startCollateralLoop = (deps: CollateralDeps, service: string): PollLoop =>
  startPollLoop({ clock: deps.clock, onError: deps.log, retryMs: POLL_MS }, async ({ signal }) => {
    await fetchDueCollateral(deps, service, signal)
    return POLL_MS
  })
