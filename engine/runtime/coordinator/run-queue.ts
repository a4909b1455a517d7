import { setMaxListeners } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { Fault } from '../../../bricks/kit'
import type { Claims, RunRecord } from '../../world'
import { createPause } from '../async/pause'
import { endRun, phases } from '../runs/finish'
import { loadVersion } from '../runs/load'
import type { RuntimeWorld } from '../world'
import { drive } from './drive'

/** Runs that a process drives side by side. */
const MAX_CONCURRENT_RUNS = 96
/** The same while requests queue up before a host’s limit, and the most that begin at one look: what they ask shows only then. */
const handful = 16
const few = 4
const apartMs = 80
/** One that takes longer waits for its sources, and others may begin meanwhile. */
const RELEASE_SLOT_AFTER_MS = 1_000
/** Under strain it waits for this process, and more runs would only make sources seem slow: it keeps its place for up to so long. */
const RELEASE_SLOT_WHEN_OVERLOADED_MS = 15_000
/** Runs under way in all, with those that wait. */
const maxHeld = 400
/** How often runs are looked for that nobody announced: those of a process that died, and those put off. */
const lookEveryMs = 850
const firstDelayMs = 200
/** After longer pauses than this the run is left to others. */
const longestDelayMs = 3_000
const handBackMs = 2_000

/** Drives runs until stopped. */
export interface RunQueue {
  /** Looks for runs at once. */
  kick(): void
  /** Takes no new run, and ends after those under way. */
  stop(): Promise<void>
}

/** Takes the runs that something is to be done for, as many as this process can drive well, and shares them with other engines. */
export function startRunQueue(world: RuntimeWorld, claims: Claims): RunQueue {
  const stopping = new AbortController()
  // All that are under way may wait for the same trouble to pass.
  setMaxListeners(maxHeld, stopping.signal)
  const under = new Set<Promise<void>>()
  let busy = 0
  const pause = createPause()

  async function work(run: RunRecord) {
    busy++
    let isBusy = true
    const rest = () => {
      if (!isBusy) return
      isBusy = false
      busy--
      // Several that are done are followed together, so that a look is worth its while.
      if (busy <= MAX_CONCURRENT_RUNS - handful) pause.end()
    }
    const beganMs = performance.now()
    const slotTimer = setInterval(() => {
      if (!world.overload?.() || performance.now() - beganMs > RELEASE_SLOT_WHEN_OVERLOADED_MS) rest()
    }, RELEASE_SLOT_AFTER_MS)
    await driveOn(run)
    clearInterval(slotTimer)
    const members = await loadVersion(world, run.deploymentId, run.version).then(
      ({ terms }) => terms.committee.n,
      () => 1,
    )
    claims.leave(run.id, { deployment: run.deploymentId, workerMs: members * (performance.now() - beganMs) })
    rest()
  }

  /** Trouble that passes is nothing to the run: it goes on from what is stored. */
  async function driveOn(first: RunRecord) {
    let run: RunRecord | null = first
    for (let delayMs = firstDelayMs; run; delayMs *= 2) {
      try {
        return await drive(world, run)
      } catch (error) {
        const fault = Fault.from(error)
        if (!fault.retry || delayMs === firstDelayMs)
          world.log(`Run ${first.id}: ${fault.message}`, { run: first.id, deployment: first.deploymentId })
        if (fault.code === 'database_refused' && !fault.retry) return giveUp(run)
        // It may be this process that has trouble: another may take the run.
        if (delayMs > longestDelayMs) return handBack(run)
      }
      await sleep(delayMs, undefined, { signal: stopping.signal }).catch(() => {})
      if (stopping.signal.aborted) return
      run = await world.store.run(first.id).catch(() => run)
    }
  }

  /** Trying again would change nothing about what the database refuses. */
  async function giveUp(run: RunRecord) {
    const why = {
      reason: 'What came of this run cannot be stored. The engine’s log has the details.',
      code: 'run_unstorable',
      remedy: 'See what its sources answer; if that is plain text, report this with the log.',
    }
    const isEnded = await endRun(world, run, 'failed', why, { from: phases }).catch(() => false)
    if (!isEnded) await handBack(run)
  }

  /** Leaves a run to whichever engine looks for runs first after a moment. */
  async function handBack({ id, status }: RunRecord) {
    const nowMs = world.clock.nowMs()
    // Where not even this can be written, it is as free once it is left.
    await world.store.advance({ run: id, from: [status], wakeMs: nowMs + handBackMs, atMs: nowMs }).catch(() => false)
  }

  async function look() {
    let lookedMs = 0
    let takenMs = 0
    while (!stopping.signal.aborted) {
      // Where many are under way, those that were announced meanwhile are taken together.
      const restMs = busy >= few ? lookedMs + apartMs - performance.now() : 0
      if (restMs > 0) await sleep(restMs)
      lookedMs = performance.now()
      const room = (world.overload?.() === 'turns' ? handful : MAX_CONCURRENT_RUNS) - busy
      // Slow runs of one owner must not shut out whoever is next in the queue.
      const free = Math.min(Math.max(room, lookedMs - takenMs > lookEveryMs / 2 ? 1 : 0), maxHeld - under.size, handful)
      try {
        const taken = await claims.take(free, world.clock.nowMs())
        if (taken.length > 0) takenMs = lookedMs
        if (taken.length === handful) pause.end()
        for (const run of taken) {
          const done: Promise<void> = work(run).finally(() => under.delete(done))
          under.add(done)
        }
      } catch (error) {
        if (!stopping.signal.aborted) world.log(`Looking for runs: ${Fault.from(error).message}`)
      }
      await pause.take(lookEveryMs)
    }
  }
  const looking = look()

  return {
    kick: pause.end,
    async stop() {
      stopping.abort()
      pause.end()
      await looking
      await Promise.all(under)
      await claims.close()
    },
  }
}
