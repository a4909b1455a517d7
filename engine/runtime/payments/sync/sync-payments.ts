import type { Chain } from '../../../interfaces'
import { mapConcurrent } from '../../async/map-concurrent'
import { type PollLoop, startPollLoop } from '../../async/poll-loop'
import { untilAborted } from '../../async/wait-at-most'
import type { RuntimeDeps } from '../../deps'
import { openPass } from './chain-pass'
import { isFinished, listFollowedJobs } from './followed-jobs'
import { logFailure } from './log-failure'
import { hasUnsearched, syncChain } from './sync-chain'

const INTERVAL_MS = 30_000
const LOCAL_INTERVAL_MS = 2_000

interface SyncOptions {
  signal?: AbortSignal
  /** Selects the chains of this pass. The default is all. */
  isDue?(chain: Chain): boolean
}

/**
 * Searches the chains once for the payments of every Safe job, and adds them to the record. Several engines may do so at once. A chain that
 * cannot be read is logged, and its cursors stay where they are. Returns the chains that have jobs to follow.
 */
export async function syncPayments(deps: RuntimeDeps, { signal, isDue = () => true }: SyncOptions = {}): Promise<Chain[]> {
  const jobs = (await listFollowedJobs(deps)).filter((job) => !('cursor' in job) || !isFinished(job) || hasUnsearched(job))
  const jobsOn = ({ settings }: Chain) => jobs.filter(({ chain }) => chain === settings.id)
  const chains = [...deps.chains.values()].filter((chain) => jobsOn(chain).length > 0)
  await mapConcurrent(
    chains.filter(isDue),
    async (chain) => {
      try {
        await syncChain(deps, await openPass(chain, signal), jobsOn(chain))
      } catch (error) {
        if (!signal?.aborted) logFailure(deps, chain.settings.id, error)
      }
    },
    signal,
  )
  return chains
}

/** Starts the loop that keeps the record of payments equal to the chains. A kick does not shorten the interval of a public chain. */
export function startPaymentSync(deps: RuntimeDeps): PollLoop {
  const dueTimes = new Map<string, number>()
  function isDue({ settings: { id, local } }: Chain): boolean {
    const nowMs = deps.clock.nowMs()
    if (!local && nowMs < (dueTimes.get(id) ?? 0)) return false
    // A timer can fire a moment early, which must not skip a whole interval.
    dueTimes.set(id, nowMs + INTERVAL_MS - LOCAL_INTERVAL_MS)
    return true
  }
  const onError = (message: string) => deps.log(`Searching for payments: ${message}`)
  return startPollLoop({ clock: deps.clock, onError, retryMs: INTERVAL_MS }, async ({ signal }) => {
    let hasLocalJobs = false
    const pass = syncPayments(deps, { signal, isDue }).then((chains) => {
      hasLocalJobs = chains.some(({ settings }) => settings.local)
    })
    await untilAborted(signal, pass)
    return hasLocalJobs ? LOCAL_INTERVAL_MS : INTERVAL_MS
  })
}
