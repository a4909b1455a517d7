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

const staleCollateral = (): Fault =>
  new Fault('enclave_collateral', 'One part of the service’s collateral expired before another, or the quote’s certificate, was issued.', {
    remedy: 'Refresh the service’s cache, or set PHAT_COLLATERAL_URL to another service.',
  })

/** Fetches Intel’s collateral for the claims that lack it, so that evidence verifies offline. Failures are retried with exponential backoff. */
export async function fetchDueCollateral({ store, clock, log }: CollateralDeps, service: string, signal?: AbortSignal): Promise<void> {
  const due = await store.dueEnclaveClaims(clock.nowMs(), CLAIMS_PER_POLL)
  if (due.length === 0) return
  const { isValidTogether, platformOf } = await import('../../adapters/intel/verify-quote')
  // The admin has chosen the service, so it may be private. A quote only selects query parameters.
  const http = createHttp({ clock, allow: () => true })
  const abort = () => void http.close()
  signal?.addEventListener('abort', abort)
  try {
    for (const one of due) {
      let retryMs: number | null = null
      try {
        const platform = platformOf(one.claim.quote)
        // A quote that cannot be parsed has thrown by now, and is not retried.
        retryMs = clock.nowMs() + Math.min(FIRST_RETRY_MS * 2 ** one.failures, MAX_RETRY_MS)
        const collateral = await fetchCollateral(http, service, platform)
        if (!isValidTogether(one.claim.quote, collateral)) throw staleCollateral()
        await store.saveCollateral(one, { collateral })
      } catch (error) {
        if (signal?.aborted) return
        await store.saveCollateral(one, { retryMs })
        const state = retryMs === null ? 'cannot be parsed' : 'has no collateral yet'
        log(`The quote of the node ${one.address} ${state}, so it does not count in evidence. ${Fault.from(error).message}`)
      }
    }
  } finally {
    signal?.removeEventListener('abort', abort)
    await http.close()
  }
}

/** Keeps calling {@link fetchDueCollateral}. The service is not contacted unless an enclave policy names a node that has reported a quote. */
export const startCollateralLoop = (deps: CollateralDeps, service: string): PollLoop =>
  startPollLoop({ clock: deps.clock, onError: deps.log, retryMs: POLL_MS }, async ({ signal }) => {
    await fetchDueCollateral(deps, service, signal)
    return POLL_MS
  })
