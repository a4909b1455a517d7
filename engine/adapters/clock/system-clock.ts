import type { Clock } from '../../interfaces/clock'

/** The longest delay that `setTimeout` accepts, about 25 days. With a longer one it fires immediately. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1

/** The machine’s real time and timers. */
export const systemClock: Clock = {
  nowMs: () => Date.now(),
  monotonicMs: () => performance.now(),
  sleep: (ms, { signal, until } = {}) =>
    new Promise((resolve) => {
      if (signal?.aborted) return resolve()
      const wake = () => {
        clearTimeout(timer)
        signal?.removeEventListener('abort', wake)
        resolve()
      }
      const timer = setTimeout(wake, Math.min(Math.max(ms, 0), MAX_TIMEOUT_MS))
      signal?.addEventListener('abort', wake)
      until?.then(wake, wake)
    }),
}
