import type { Clock, WallClock } from '../../interfaces'

/** Longer than the deadline of any single wait, so that a loop which exceeds it has met a wait that has none. */
export const STUCK_AFTER_MS = 900_000

interface WatchedLoop {
  clock: Clock
  /** When the loop last woke or made progress, in monotonic ms. It is infinite while the loop sleeps. */
  busySinceMs: number
  isReported: boolean
  onStuck(message: string): void
}

/** The running loops of this thread, by the signal that stops them. */
const loops = new Map<AbortSignal, WatchedLoop>()

/** Watches the loop that the signal `loop` stops. `onStuck` is called once for each time that `hasStuckLoop` finds it newly stuck. */
export function watchLoop(clock: Clock, loop: AbortSignal, onStuck: (message: string) => void): void {
  loops.set(loop, { clock, busySinceMs: clock.monotonicMs(), isReported: false, onStuck })
  loop.addEventListener('abort', () => loops.delete(loop))
}

/** Records that a loop goes to sleep. A sleep may last for any time. */
export function markAsleep(loop: AbortSignal | undefined): void {
  const watched = loop && loops.get(loop)
  if (watched) watched.busySinceMs = Number.POSITIVE_INFINITY
}

/** Records that a loop has woken or finished a step. A poll that works off a backlog of any length calls this for each step. */
export function markProgress(loop: AbortSignal | undefined): void {
  const watched = loop && loops.get(loop)
  if (!watched) return
  watched.busySinceMs = watched.clock.monotonicMs()
  watched.isReported = false
}

/** Whether a loop that runs on `clock` has neither slept nor made progress for `STUCK_AFTER_MS`. */
export function hasStuckLoop(clock: WallClock): boolean {
  const stuck = [...loops.values()].filter((one) => one.clock === clock && one.clock.monotonicMs() - one.busySinceMs >= STUCK_AFTER_MS)
  for (const watched of stuck.filter(({ isReported }) => !isReported)) {
    watched.isReported = true
    watched.onStuck(`This loop has made no progress for ${STUCK_AFTER_MS / 60_000} minutes. The process needs a restart.`)
  }
  return stuck.length > 0
}
