import { Fault } from '../../../bricks/kit'
import { createPause } from '../async/pause'
import type { RuntimeWorld } from '../world'

/** Counts what runs have used, now and then and many at once, until stopped. What has piled up is counted in steps, a fifth of the time. */
export function startUsageCounter({ store, log }: Pick<RuntimeWorld, 'store' | 'log'>, everyMs = 60_000): { stop(): Promise<void> } {
  const pause = createPause()
  let isStopped = false
  /** One step, and how long to rest after it. */
  async function step(): Promise<number> {
    const beganMs = performance.now()
    try {
      return (await store.countUsage()) ? everyMs : 4 * (performance.now() - beganMs)
    } catch (error) {
      log(`Counting usage: ${Fault.from(error).message}`)
      return everyMs
    }
  }
  async function run() {
    let restMs = everyMs
    while (!isStopped) {
      await pause.take(restMs)
      if (!isStopped) restMs = await step()
    }
  }
  const done = run()
  return {
    stop() {
      isStopped = true
      pause.end()
      return done
    },
  }
}
