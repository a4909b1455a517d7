import { Fault } from '../../bricks/kit'
import type { Http, OpenTaskQueue } from '../interfaces'
import { startChainTriggers } from './chain-triggers/follow-chains'
import type { RuntimeDeps } from './deps'
import { watchDestinations } from './destinations'
import { startDispatcher } from './dispatch/dispatcher'
import type { DispatcherProblem } from './dispatch/problems'
import { startCallScan } from './fence/scan-loop'
import { startUptimeSampler } from './health/sample-uptime'
import { startPruning } from './maintenance/retention'
import { startUsageCounter } from './maintenance/usage'
import { startPaymentMigration } from './migrations/payments/migrate'
import { startPaymentSync } from './payments/sync/sync-payments'
import { startPauseAdoption } from './recovery/adopt-pauses'
import { startRecallLoop } from './recovery/calls/recall-loop'
import { startCopyLoop } from './recovery/copy-loop'
import { invalidateBudgets } from './runs/budget'
import { startScheduler } from './scheduler/scheduler'
import { startHandoverLoop } from './signer-sets/handover-loop'
import { pushTransaction } from './tx-monitor/push-transaction'
import { listenForReorgs } from './tx-monitor/reorg'

/** A running engine. */
export interface RunningEngine {
  /** Stops the engine after its active runs have finished the work in progress. */
  stop(): Promise<void>
  /** Whether the engine is working on a run. */
  hasRuns?(): boolean
  /** Returns why this engine gets no runs, or else how the engines disagree about the dispatcher, if they do. */
  dispatcherProblem?(): Promise<DispatcherProblem | undefined>
  /** Whether the engine currently starts fewer runs because requests wait for `PHAT_HOST_RATE`, which all engines share. */
  isHostLimited?(): boolean
  /** The RPC requests that the engine and its workers made in the last minute, by chain and host. */
  nodeFigures?(): Promise<{ chain: string; host: string; asked: number; failed: number; problem: string | null }[]>
}

/** A running engine that can be notified when `deps.chains` has changed. */
export interface ReconfigurableEngine extends RunningEngine {
  followChains(): void
  hasRuns(): boolean
  dispatcherProblem(): Promise<DispatcherProblem | undefined>
}

/**
 * Starts the engine’s loops: the run queue, the scheduler, chain triggers, transaction monitors, handovers, nodes’ copies, pruning, usage and uptime. Any number of
 * processes may run these loops on one database. `http` is used only to evaluate triggers; workers fetch every attested value themselves.
 * With `openTaskQueue`, runs reach this engine through that queue instead of the built-in dispatcher.
 * @throws {Fault} `chain_replaced`, `chain_unreachable` or a fault of `openTaskQueue`, before any loop is started.
 */
export async function runEngine(
  baseDeps: Omit<RuntimeDeps, 'kick' | 'sent'>,
  http: Http,
  openTaskQueue?: OpenTaskQueue,
): Promise<ReconfigurableEngine> {
  const deps: RuntimeDeps = { ...baseDeps, sent: new Map(), kick: (chain) => watchers.kick(chain) }
  const watchers = watchDestinations(deps)
  await watchers.open()
  const dispatcher = await startDispatcher(deps, openTaskQueue).catch(async (error: unknown) => {
    await watchers.stop()
    throw error
  })
  const scheduler = startScheduler({ ...deps, http })
  const chainTriggers = startChainTriggers(deps, http)
  const pruning = startPruning(deps)
  const usageCounter = startUsageCounter(deps)
  const uptimeSampler = startUptimeSampler(deps)
  const handovers = startHandoverLoop(deps)
  const copies = startCopyLoop(deps)
  const lostPauses = startPauseAdoption(deps)
  const callScan = startCallScan(deps)
  const paymentSync = startPaymentSync(deps)
  const paymentMigration = startPaymentMigration(deps)
  const recalls = startRecallLoop(deps, paymentMigration.hasTried)
  const unlisten = await Promise.all([
    deps.store.listen('phat_chains', watchers.kick),
    deps.store.listen('phat_deployments', (id) => {
      if (id === '') invalidateBudgets(deps)
      scheduler.wake()
      chainTriggers.kick()
      handovers.kick()
      copies.kick()
      recalls.kick()
      paymentSync.kick()
      for (const chain of deps.substrateChains.keys()) watchers.kick(chain)
    }),
    listenForReorgs(deps),
    deps.store.listen('phat_runs', dispatcher.kick),
    deps.store.listen('phat_pushes', (push) => {
      if (push !== '')
        pushTransaction(deps, push).catch((error: unknown) => deps.log(`Pushing a transaction: ${Fault.from(error).message}`))
    }),
  ])
  // This kick picks up deployments that were made before the listeners were registered.
  chainTriggers.kick()
  return {
    followChains: watchers.follow,
    dispatcherProblem: dispatcher.problem,
    hasRuns: dispatcher.hasRuns,
    async stop() {
      await Promise.all([
        ...unlisten.map((end) => end()),
        scheduler.stop(),
        chainTriggers.stop(),
        pruning.stop(),
        usageCounter.stop(),
        uptimeSampler.stop(),
        handovers.stop(),
        copies.stop(),
        lostPauses.stop(),
        recalls.stop(),
        paymentMigration.stop(),
        callScan.stop(),
        paymentSync.stop(),
        dispatcher.stop(),
      ])
      await watchers.stop()
    },
  }
}
