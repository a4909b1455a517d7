import type { Clock } from '../../interfaces'
import { markAsleep, markProgress } from './stuck-loops'

/** A reusable sleep that can be interrupted. Only one caller may wait on it at a time. */
export interface Pause {
  /** Interrupts the current pause. If none is in progress, the next `take` returns immediately, so that no wake-up is lost. */
  end(): void
  /** Resolves after `ms`, or earlier when `end` is called. */
  take(ms: number): Promise<void>
}

/** Creates a pause. `loop` is the stop signal of the loop that takes it: once that is aborted, every pause ends immediately. */
export function createPause(clock: Clock, loop?: AbortSignal): Pause {
  let isEnded = false
  let wake = () => {}
  function end() {
    isEnded = true
    wake()
  }
  loop?.addEventListener('abort', end)
  return {
    end,
    async take(ms) {
      if (!isEnded && !loop?.aborted) {
        const until = new Promise<void>((resolve) => {
          wake = resolve
        })
        markAsleep(loop)
        await clock.sleep(ms, { until, loop })
      }
      markProgress(loop)
      isEnded = false
    },
  }
}
