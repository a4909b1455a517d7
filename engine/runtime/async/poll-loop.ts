import { Fault } from '../../../bricks/kit'
import { createPause } from './pause'

/** Something that is done again and again. */
export interface PollLoop {
  /** Ends its rest. */
  kick(): void
  stop(): Promise<void>
}

/** Repeats a turn, which says how long to rest after it, ms. What fails is said, and followed by a rest of `failedMs`. */
export function startPollLoop(turn: (signal: AbortSignal) => Promise<number>, say: (message: string) => void, failedMs = 2_000): PollLoop {
  const stopping = new AbortController()
  const pause = createPause()
  async function run() {
    while (!stopping.signal.aborted) {
      const restMs = await turn(stopping.signal).catch((error: unknown) => {
        if (!stopping.signal.aborted) say(Fault.from(error).message)
        return failedMs
      })
      await pause.take(restMs)
    }
  }
  const done = run()
  return {
    kick: pause.end,
    stop() {
      stopping.abort()
      pause.end()
      return done
    },
  }
}
