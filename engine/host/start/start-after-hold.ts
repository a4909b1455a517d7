import type { Store } from '../../adapters/prisma/store'
import type { Clock } from '../../interfaces'
import { describePendingRestore } from '../../protocol/health/restore'
import { type PollLoop, startPollLoop } from '../../runtime/async/poll-loop'
import type { RunningEngine } from '../../runtime/run-engine'

const POLL_MS = 2_000

interface HoldDeps {
  store: Pick<Store, 'lastRestore'>
  clock: Clock
  log(message: string): void
}

/**
 * Starts an engine now or, if the installation is a restored copy on hold, once an admin confirms it. Until then no loop runs, so the
 * copy sends nothing, and its deployments experience the hold as an outage of the engine.
 */
export async function startAfterHold(
  { store, clock, log }: HoldDeps,
  start: (wasHeld: boolean) => Promise<RunningEngine>,
): Promise<RunningEngine> {
  const record = await store.lastRestore()
  const pending = describePendingRestore(record)
  if (pending) log(`${pending.problem} ${pending.remedy}`)
  if (record?.state !== 'held') return start(false)
  let engine: RunningEngine | undefined
  const onError = (message: string) => log(`Starting the engine after the restore: ${message}`)
  const loop: PollLoop = startPollLoop({ clock, onError, initialDelayMs: POLL_MS, retryMs: 5 * POLL_MS }, async () => {
    if (!engine && (await store.lastRestore())?.state !== 'held') {
      engine = await start(true)
      void loop.stop()
    }
    return POLL_MS
  })
  return {
    dispatcherProblem: async () => engine?.dispatcherProblem?.(),
    hasRuns: () => engine?.hasRuns?.() ?? false,
    isHostLimited: () => engine?.isHostLimited?.() ?? false,
    nodeFigures: async () => engine?.nodeFigures?.() ?? [],
    stop: () => loop.stop().then(() => engine?.stop()),
  }
}
