import type { Chain, ChainId } from '../../world'
import { startPollLoop } from '../async/poll-loop'
import { closeGap, openAccount } from '../relayer/open-account'
import type { RuntimeWorld } from '../world'
import { type Watcher, watchChain } from './watch'

/** The watchers of this process, one for each chain of the world. */
export interface ChainWatchers {
  /** Begins with the chains of the world. @throws {Fault} what keeps the home chain from being used. */
  open(): Promise<void>
  /** Watches the chains as they are now: some may have come, gone, or changed their settings. */
  follow(): void
  kick(chain: ChainId): void
  stop(): Promise<void>
}

const tryAgainMs = 10_000

/** Watches chains. One that does not answer holds up no other: it is tried again until it does. */
export function watchChains(world: RuntimeWorld): ChainWatchers {
  const watched = new Map<ChainId, { chain: Chain; watcher: Watcher }>()
  const stopping = new Set<Promise<void>>()
  /** Chains whose gaps were closed: that is for a start, and not for each change of their settings. */
  const begun = new Set<ChainId>()
  let isStopped = false

  async function begin(chain: Chain): Promise<Watcher> {
    await openAccount(world, chain)
    if (!begun.has(chain.settings.id)) await closeGap(world, chain)
    begun.add(chain.settings.id)
    return watchChain(world, chain)
  }

  /** Stands for the watcher of a chain that has not answered yet. */
  function beginSoon(chain: Chain): Watcher {
    let watcher: Watcher | undefined
    const onError = (message: string) => world.log(`Opening ${chain.settings.name}: ${message}`)
    const opening = startPollLoop({ clock: world.clock, onError, retryMs: tryAgainMs }, async () => {
      watcher ??= await begin(chain)
      return Number.POSITIVE_INFINITY
    })
    return {
      kick: () => watcher?.kick(),
      async stop() {
        await opening.stop()
        await watcher?.stop()
      },
    }
  }

  function drop(id: ChainId, watcher: Watcher) {
    watched.delete(id)
    const end = watcher.stop().finally(() => stopping.delete(end))
    stopping.add(end)
  }

  function follow() {
    if (isStopped) return
    for (const [id, { chain, watcher }] of watched) if (world.chains.get(id) !== chain) drop(id, watcher)
    for (const [id, chain] of world.chains) if (!watched.has(id)) watched.set(id, { chain, watcher: beginSoon(chain) })
  }

  return {
    async open() {
      const home = world.chains.get(world.homeChain)
      if (home) watched.set(world.homeChain, { chain: home, watcher: await begin(home) })
      follow()
    },
    follow,
    kick: (id) => watched.get(id)?.watcher.kick(),
    async stop() {
      isStopped = true
      for (const [id, { watcher }] of watched) drop(id, watcher)
      await Promise.all(stopping)
    },
  }
}
