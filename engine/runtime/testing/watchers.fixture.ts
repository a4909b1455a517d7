import type { RuntimeDeps } from '../deps'
import { type ChainWatchers, watchChains } from '../tx-monitor/watch-chains'

/**
 * Starts the transaction monitors for a test without an engine, and wakes them as an engine does. A monitor that misses a wake-up sleeps
 * until the next settlement may be final, which can take longer than the test.
 */
export async function startWatchers(deps: RuntimeDeps): Promise<ChainWatchers> {
  const watchers = watchChains(deps)
  deps.kick = watchers.kick
  const unlisten = await deps.store.listen('phat_chains', watchers.kick)
  await watchers.open()
  return { ...watchers, stop: () => watchers.stop().then(unlisten) }
}
