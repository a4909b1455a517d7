import { Fault } from '../../../bricks/kit'
import type { Clock } from '../../interfaces'
import { createPause } from './pause'
import { markAsleep, markProgress, watchLoop } from './stuck-loops'

/** A background loop that is running. */
export interface PollLoop {
  /** Starts the next poll immediately, or right after the poll in progress. */
  kick(): void
  /** Stops the loop, and resolves once the poll in progress has returned. */
  stop(): Promise<void>
}

/** What the loop passes to each poll. */
export interface PollContext {
  /** Aborted when the loop is stopped. */
  signal: AbortSignal
  /** Waits within a poll. Both `kick` and `stop` end the wait early. */
  pause(ms: number): Promise<void>
  /** Waits within a poll. Only `stop` ends the wait early. */
  sleep(ms: number): Promise<void>
}

/** Options of {@link startPollLoop}. */
export interface PollOptions {
  clock: Clock
  /** Receives the message of an error that a poll throws, unless the loop is already stopping, and of a poll that is stuck. */
  onError(message: string): void
  /** The delay after a poll that threw. The default is two seconds. */
  retryMs?: number
  /** The delay before the first poll. The default is none. */
  initialDelayMs?: number
}

/**
 * Calls `poll` repeatedly until the loop is stopped. Each poll returns the delay before the next one, in milliseconds. Polls never overlap.
 * @example
 * const loop = startPollLoop({ clock, onError: log }, async () => ((await store.countUsage()) ? 60_000 : 0))
 * await loop.stop()
 */
export function startPollLoop(
  { clock, onError, retryMs = 2_000, initialDelayMs = 0 }: PollOptions,
  poll: (context: PollContext) => Promise<number>,
): PollLoop {
  const stopping = new AbortController()
  const { signal } = stopping
  const pause = createPause(clock, signal)
  watchLoop(clock, signal, onError)
  async function sleep(ms: number) {
    markAsleep(signal)
    await clock.sleep(ms, { signal, loop: signal })
    markProgress(signal)
  }
  const context: PollContext = { signal, pause: pause.take, sleep }
  async function run() {
    await pause.take(initialDelayMs)
    while (!signal.aborted) {
      const delayMs = await poll(context).catch((error: unknown) => {
        if (!signal.aborted) onError(Fault.from(error).message)
        return retryMs
      })
      await pause.take(delayMs)
    }
  }
  const done = run()
  return {
    kick: pause.end,
    stop() {
      stopping.abort()
      return done
    },
  }
}
