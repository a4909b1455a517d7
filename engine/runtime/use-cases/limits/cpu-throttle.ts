import type { Clock } from '../../../interfaces'

/** Timers are not precise enough for shorter pauses, so these add up until they are this long. */
const MIN_PAUSE_MS = 5
/** A task seems to take very long if the process was suspended during it. */
const MAX_PAUSE_MS = 2_000

/** A FIFO queue of synchronous tasks that limits their share of the process’s time. It delays tasks, and never rejects one. */
export interface CpuThrottle {
  /**
   * Runs a task in its turn. The task calls `charge` at its end if its time counts towards the share.
   * @param signal removes the task from the queue, and the result is then undefined
   */
  run<Result>(task: (charge: () => void) => Result, signal?: AbortSignal): Promise<Result | undefined>
}

/** Creates a throttle whose charged tasks take at most `share` of the time, where 1 is all of it. */
export function createCpuThrottle(clock: Pick<Clock, 'monotonicMs' | 'sleep'>, share: number): CpuThrottle {
  const waiting = new Set<() => void>()
  let resumeAtMs = Number.NEGATIVE_INFINITY
  let isDraining = false

  async function drain() {
    isDraining = true
    for (const start of waiting) {
      const pauseMs = resumeAtMs - clock.monotonicMs()
      if (pauseMs >= MIN_PAUSE_MS) await clock.sleep(pauseMs)
      if (waiting.delete(start)) start()
    }
    isDraining = false
  }

  function chargeSince(startedMs: number) {
    resumeAtMs = Math.max(resumeAtMs, startedMs) + Math.min((clock.monotonicMs() - startedMs) / share, MAX_PAUSE_MS)
  }

  return {
    run: (task, signal) =>
      new Promise((resolve, reject) => {
        if (signal?.aborted) return resolve(undefined)
        const start = () => {
          const startedMs = clock.monotonicMs()
          try {
            resolve(task(() => chargeSince(startedMs)))
          } catch (error) {
            reject(error)
          }
        }
        signal?.addEventListener('abort', () => waiting.delete(start) && resolve(undefined), { once: true })
        waiting.add(start)
        if (!isDraining) void drain()
      }),
  }
}
