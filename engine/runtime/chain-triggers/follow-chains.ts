import type { Http } from '../../interfaces'
import { MAX_EVENT_RETRY_AGE_MS } from '../../protocol/chain-watch/event-retry'
import { OLDEST_DUE_MS } from '../../protocol/schedule/due'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import type { RuntimeDeps } from '../deps'
import { followChain } from './follow-chain'

/** Deployments are read this often even without a change notification, in case one was lost. */
const FALLBACK_POLL_MS = 60_000
/** Changes that arrive within this time of each other are read together. */
const DEBOUNCE_MS = 50
/** How often the records of old sightings are pruned. */
const PRUNE_INTERVAL_MS = 3_600_000

/** Polls every chain that a deployment’s trigger watches, and no others, until stopped. Call `kick` when deployments have changed. */
export function startChainTriggers(deps: RuntimeDeps, http: Http): PollLoop {
  const { store, clock } = deps
  const followed = new Map<string, PollLoop>()
  let prunedMs = Number.NEGATIVE_INFINITY

  const loop = startPollLoop({ clock, onError: (message) => deps.log(`Following chains: ${message}`) }, async ({ sleep }) => {
    const wanted = await store.followedChains()
    for (const one of followed.values()) one.kick()
    for (const chain of wanted) if (!followed.has(chain)) followed.set(chain, followChain(deps, http, chain))
    for (const [chain, one] of followed) if (!wanted.includes(chain) && followed.delete(chain)) await one.stop()
    if (clock.monotonicMs() - prunedMs > PRUNE_INTERVAL_MS) {
      prunedMs = clock.monotonicMs()
      await store.pruneSightings(clock.nowMs() - OLDEST_DUE_MS)
      await store.expireEventRetries(clock.nowMs() - MAX_EVENT_RETRY_AGE_MS, clock.nowMs())
    }
    await sleep(DEBOUNCE_MS)
    return FALLBACK_POLL_MS
  })

  return {
    kick: loop.kick,
    async stop() {
      await loop.stop()
      await Promise.all([...followed.values()].map((one) => one.stop()))
    },
  }
}
