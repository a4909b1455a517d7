const WINDOW_MS = 500
const BUSY_WRITES_PER_WINDOW = 10
const BATCH_DELAY_MS = 80

/**
 * An adaptive batching delay for database writes. Under light load `waitMs` is 0, so a single run is never delayed. When many writes arrive
 * in a short window, it returns a delay so that each transaction collects a larger batch.
 */
export function createBatchDelay(): { count(): void; waitMs(): number } {
  const times: number[] = []
  return {
    /** Records the arrival of one write. */
    count() {
      times.push(performance.now())
      if (times.length > BUSY_WRITES_PER_WINDOW) times.shift()
    },
    waitMs() {
      const nowMs = performance.now()
      const [oldest = 0] = times
      return times.length === BUSY_WRITES_PER_WINDOW && nowMs - oldest < WINDOW_MS ? BATCH_DELAY_MS : 0
    },
  }
}
