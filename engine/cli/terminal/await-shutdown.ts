import type { Clock } from '../../interfaces'

/** How long a process that stops waits for its loops and connections. */
export const STOP_TIMEOUT_MS = 15_000
/** How long it waits while it still has runs in progress. */
export const DRAIN_TIMEOUT_MS = 600_000
const CHECK_INTERVAL_MS = 1_000

/** Waits for a shutdown, and returns false if it has given up. Runs in progress extend the wait, but not beyond `DRAIN_TIMEOUT_MS`. */
export async function awaitShutdown(clock: Clock, shutdown: Promise<void>, hasRuns: () => boolean = () => false): Promise<boolean> {
  const beganMs = clock.monotonicMs()
  const ended = shutdown.then(() => true)
  let giveUpMs = beganMs + STOP_TIMEOUT_MS
  while (clock.monotonicMs() < giveUpMs) {
    if (await Promise.race([ended, clock.sleep(CHECK_INTERVAL_MS, { until: ended })])) return true
    if (hasRuns()) giveUpMs = Math.min(clock.monotonicMs() + STOP_TIMEOUT_MS, beganMs + DRAIN_TIMEOUT_MS)
  }
  return false
}
