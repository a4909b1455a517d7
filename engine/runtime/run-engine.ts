import { Fault } from '../../bricks/kit'
import type { Http } from '../world'
import { startChainTriggers } from './chain-triggers/follow-chains'
import { startRunQueue } from './coordinator/run-queue'
import { keepClearing } from './maintenance/retention'
import { startUsageCounter } from './maintenance/usage'
import { forgetBudgets } from './runs/budget'
import { startScheduler } from './scheduler/scheduler'
import { pushTransaction } from './tx-monitor/push-transaction'
import { watchChains } from './tx-monitor/watch-chains'
import type { RuntimeWorld } from './world'

/** An engine that runs. */
export interface RunningEngine {
  /** Ends after the runs under way. */
  stop(): Promise<void>
  /** What it and its workers asked the nodes of chains in the last minute. */
  nodeFigures?(): Promise<{ chain: string; host: string; asked: number; failed: number; problem: string | null }[]>
}

/** One that can be told that the chains of its world have changed. */
export interface FollowingEngine extends RunningEngine {
  followChains(): void
}

/**
 * Runs the road: ticks the schedule, drives runs and watches chains. Any number of processes may do so on one database. `http` is for
 * wake-ups alone: what counts, workers fetch themselves.
 * @throws {Fault} `chain_replaced`, `chain_unreachable` before anything is started.
 */
export async function runEngine(given: Omit<RuntimeWorld, 'kick' | 'sent'>, http: Http): Promise<FollowingEngine> {
  const world: RuntimeWorld = { ...given, sent: new Map(), kick: (chain) => watchers.kick(chain) }
  const watchers = watchChains(world)
  await watchers.open()
  const work = startRunQueue(world, await world.store.join())
  const schedule = startScheduler({ ...world, http })
  const following = startChainTriggers(world, http)
  const clearing = keepClearing(world)
  const counting = startUsageCounter(world)
  const unlisten = await Promise.all([
    world.store.listen('phat_chains', watchers.kick),
    world.store.listen('phat_deployments', (id) => {
      if (id === '') forgetBudgets(world)
      schedule.wake()
      following.kick()
    }),
    world.store.listen('phat_runs', work.kick),
    world.store.listen('phat_pushes', (push) => {
      if (push !== '')
        pushTransaction(world, push).catch((error: unknown) => world.log(`Pushing a transaction: ${Fault.from(error).message}`))
    }),
  ])
  // What was deployed before anybody listened.
  following.kick()
  return {
    followChains: watchers.follow,
    async stop() {
      await Promise.all([...unlisten.map((end) => end()), schedule.stop(), following.stop(), clearing.stop(), counting.stop(), work.stop()])
      await watchers.stop()
    },
  }
}
