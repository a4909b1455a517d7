import type { Hex } from 'viem'
import type { ChainReader } from '../../chain-watch/reader'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import { createLookout } from './poll-chain'
import { createSecondSearch } from './search-again'
import { createStarter } from './start-runs'
import { createTrail } from './trail'
import type { FollowWorld } from './world'

const LEAD_AGAIN_MS = 700
const SEARCH_AGAIN_MS = 120_000
/** A chain is looked at once a block, within these bounds. */
const LOOK_MS = { least: 1_000, most: 15_000 }
/** The local chain mines on demand and charges nothing: it is asked for its height this often. */
const LOCAL_MS = 150
/** While something waits, queues are looked at ever more seldom up to `most`; else only for what another engine has found. */
const START_MS = { least: 25, most: 1_000, idle: 10_000 }

/**
 * Follows one chain for all deployments that it wakes. One engine leads: it looks and starts runs, and when it dies another takes over. Each
 * searches again behind it. A kick says that deployments have changed.
 */
export function followChain(world: FollowWorld, readerOn: (chain: string) => ChainReader, chain: string): PollLoop {
  const say = (message: string) => world.log(`Following ${chain}: ${message}`, { chain })
  let leading: PollLoop | undefined

  const leads = startPollLoop(async (signal) => {
    const lease = await world.store.tryLead(`follow:${chain}`)
    if (!lease) return LEAD_AGAIN_MS
    leading = lead(world, readerOn, chain, say)
    await new Promise<void>((resolve) => {
      signal.onabort = () => resolve()
      void lease.lost.then(resolve)
      if (signal.aborted) resolve()
    })
    await leading.stop()
    await lease.release().catch(() => {})
    return 0
  }, say)

  const searchAgain = createSecondSearch(world, readerOn(chain))
  const searches = startPollLoop(
    (signal) =>
      searchAgain(signal).then(() => {
        leading?.kick()
        return SEARCH_AGAIN_MS
      }),
    say,
    SEARCH_AGAIN_MS / 4,
  )

  return { kick: () => leading?.kick(), stop: async () => void (await Promise.all([leads.stop(), searches.stop()])) }
}

function lead(world: FollowWorld, readerOn: (chain: string) => ChainReader, chain: string, say: (message: string) => void): PollLoop {
  const trail = createTrail(readerOn(chain))
  const lookout = createLookout(world, trail)
  const startNext = createStarter(world, readerOn, chain)
  let full: ReadonlySet<Hex> = new Set()
  let restMs = START_MS.least
  let last = { height: -1, atMs: Number.NEGATIVE_INFINITY, isBehind: false }

  const starts = startPollLoop(async () => {
    const started = await startNext()
    full = started.full
    restMs = started.hasMoved ? START_MS.least : Math.min(1.5 * restMs, START_MS.most)
    return started.isWaiting ? restMs : START_MS.idle
  }, say)

  const looks = startPollLoop(async () => {
    const atMs = performance.now()
    const settings = world.chains.get(chain)?.settings
    const everyMs = Math.min(Math.max(settings?.blockTimeMs ?? trail.blockMs, LOOK_MS.least), LOOK_MS.most)
    const height = settings?.local ? await trail.height().catch(() => last.height) : last.height
    const isDue = height !== last.height || atMs - last.atMs >= (settings?.local ? 2 * everyMs : everyMs)
    if (isDue) {
      trail.renew()
      last = { ...last, height, atMs }
    }
    if (isDue || last.isBehind) {
      const { hasFound, isBehind } = await lookout.look(full)
      last.isBehind = isBehind
      if (hasFound) starts.kick()
    }
    if (last.isBehind) return 0
    return settings?.local ? LOCAL_MS : Math.max(1, last.atMs + everyMs - performance.now())
  }, say)

  return {
    kick() {
      lookout.reload()
      starts.kick()
    },
    stop: async () => void (await Promise.all([starts.stop(), looks.stop()])),
  }
}
