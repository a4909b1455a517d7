import { setImmediate } from 'node:timers/promises'
import { systemClock } from '../../adapters/clock/system-clock'
import type { Clock } from '../../interfaces'

/** A clock that a test can advance. */
export interface TestClock extends Clock {
  /** Fires, in order, every timer that is due within `ms`, and resolves once all poll loops are idle again. */
  advance(ms: number): Promise<void>
  /** Moves the wall clock alone, as setting the machine’s clock does. No timer fires. */
  shiftWallClock(ms: number): void
  /** Waits until `count` sleeps of exactly `ms` are pending, and ends them without moving the time. */
  wakeSleepers(ms: number, count: number): Promise<void>
}

interface Timer {
  ms: number
  dueMs: number
  wake(): void
}

/** A clock that starts at the Unix time `startMs` and stands still except in `advance`. */
export const createManualClock = (startMs: number): TestClock => createTestClock(startMs)

/**
 * A clock that runs in real time and that `advance` fast-forwards. It suits a whole engine. Advancing leaves the wall clock alone, because
 * Postgres and the chain keep real time too.
 */
export const createRunningClock = (): TestClock => createTestClock(null)

/**
 * A clock whose wall time and monotonic time move only in `shiftWallClock`, while its sleeps take real time. It suits a test that calls the
 * engine’s steps itself.
 */
export function createSteppedClock(startMs: number): TestClock {
  const { nowMs, shiftWallClock } = createManualClock(startMs)
  return { ...createRunningClock(), nowMs, shiftWallClock, monotonicMs: () => nowMs() - startMs }
}

function createTestClock(startMs: number | null): TestClock {
  const isRunning = startMs === null
  const timers = new Set<Timer>()
  /** Loops that have woken and have neither gone back to sleep nor been stopped. */
  const busyLoops = new Set<AbortSignal>()
  let advancedMs = 0
  let shiftedMs = 0
  let advancing = 0
  let realTimer: NodeJS.Timeout | undefined

  const monotonicMs = () => advancedMs + (isRunning ? systemClock.monotonicMs() : 0)
  const firstTimer = () =>
    [...timers].reduce<Timer | undefined>((first, one) => (first && first.dueMs <= one.dueMs ? first : one), undefined)

  /** A running clock fires its timers in real time. It holds them during `advance`, or on a slow machine the loops might never all be idle. */
  function scheduleRealTimer() {
    clearTimeout(realTimer)
    const next = isRunning && advancing === 0 ? firstTimer() : undefined
    if (!next) return
    const fire = () => {
      for (const timer of [...timers]) if (timer.dueMs <= monotonicMs()) timer.wake()
      scheduleRealTimer()
    }
    realTimer = setTimeout(fire, Math.min(Math.max(Math.ceil(next.dueMs - monotonicMs()), 0), 60_000))
  }

  async function untilIdle() {
    for (;;) {
      await setImmediate()
      for (const loop of busyLoops) if (loop.aborted) busyLoops.delete(loop)
      if (busyLoops.size === 0) return
      await systemClock.sleep(2)
    }
  }

  return {
    nowMs: () => shiftedMs + (startMs === null ? systemClock.nowMs() : startMs + Math.floor(advancedMs)),
    monotonicMs,
    sleep: (ms, { signal, until, loop } = {}) =>
      new Promise((resolve) => {
        if (signal?.aborted) return resolve()
        const wake = () => {
          if (!timers.delete(timer)) return
          signal?.removeEventListener('abort', wake)
          if (loop) busyLoops.add(loop)
          scheduleRealTimer()
          resolve()
        }
        const timer: Timer = { ms, dueMs: monotonicMs() + Math.max(ms, 0), wake }
        if (loop) busyLoops.delete(loop)
        timers.add(timer)
        signal?.addEventListener('abort', wake)
        until?.then(wake, wake)
        scheduleRealTimer()
      }),
    async advance(ms) {
      const untilMs = monotonicMs() + ms
      advancing++
      scheduleRealTimer()
      for (;;) {
        await untilIdle()
        const next = firstTimer()
        if (!next || next.dueMs > untilMs) break
        advancedMs += Math.max(next.dueMs - monotonicMs(), 0)
        next.wake()
      }
      advancedMs += Math.max(untilMs - monotonicMs(), 0)
      advancing--
      scheduleRealTimer()
    },
    shiftWallClock(ms) {
      shiftedMs += ms
    },
    async wakeSleepers(ms, count) {
      const sleepers = () => [...timers].filter((timer) => timer.ms === ms)
      while (sleepers().length < count) await systemClock.sleep(10)
      for (const { wake } of sleepers()) wake()
    },
  }
}
