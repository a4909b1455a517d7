import type { Hex } from 'viem'
import { vi } from 'vitest'
import type { MemberTask, RunRecord } from '../../interfaces'
import { scheduledKey } from '../../protocol/schedule/due'
import { driveRun } from '../coordinator/drive'
import { memberTask } from '../coordinator/member-task'
import { observe } from '../coordinator/observe'
import { prepare } from '../coordinator/prepare'
import { chainOf, type RuntimeDeps } from '../deps'
import { isPrepared, loadVersion, type PreparedRun } from '../runs/load'
import { deployGraph, feedGraph } from '../testing/installation.fixture'
import { startDueRun } from '../testing/runs.fixture'
import { minerOf } from '../testing/saved-chain.fixture'
import { watchChain } from '../tx-monitor/watch-chain'
import type { TestCoordinator } from './coordinator.fixture'

/** Deploys a feed that is due every minute, with a committee of `n`. */
export const deployMinutely = ({ installation }: TestCoordinator, n: number): Promise<Hex> =>
  deployGraph(
    installation,
    feedGraph(installation.source.origin, { brick: 'cron', config: { expression: '* * * * *', timeZone: 'UTC' } }),
    n,
  )

/** Loads a run with its committee, and draws the committee first if the run has none. */
export async function drawnRun(deps: RuntimeDeps, id: Hex): Promise<PreparedRun> {
  const run = await storedRun(deps, id)
  const loaded = { run, ...(await loadVersion(deps, run.deploymentId, run.version)) }
  if (isPrepared(loaded)) return loaded
  // Preparing fails until the first block of a new epoch is final and two seconds old. It is postponed if a read misses a block that anvil
  // is just mining.
  async function tryToPrepare() {
    const drawn = await prepare(deps, loaded)
    const postponed = drawn ? null : await storedRun(deps, id)
    if (postponed?.status === 'due') throw new Error(postponed.reason)
    return drawn
  }
  const drawn = await vi.waitFor(tryToPrepare, { timeout: 40_000, interval: 200 })
  if (drawn) return drawn
  throw new Error(`The run was not prepared: ${(await storedRun(deps, id)).reason}`)
}

/** The task that each member of a run’s committee receives. */
export async function tasksOf(deps: RuntimeDeps, id: Hex): Promise<MemberTask[]> {
  const drawn = await drawnRun(deps, id)
  const task = await memberTask(deps, drawn)
  return drawn.run.prepared.committee.members.map((worker) => ({ ...task, worker }))
}

/** The start of the current minute on the coordinator’s clock. */
export const minuteOf = ({ deps }: TestCoordinator): number => Math.floor(deps.clock.nowMs() / 60_000) * 60_000

/** Starts the run due at `dueMs` and stores its committee. An engine that dies while members observe leaves a run in this state. */
export async function prepareRun(coordinator: TestCoordinator, deployment: Hex, dueMs = minuteOf(coordinator)): Promise<Hex> {
  const { deps } = coordinator
  const atMs = deps.clock.nowMs()
  const triggerKey = scheduledKey('cron', dueMs)
  const run = await startDueRun(deps.store, { deployment, triggerKey, input: { scheduledAtMs: dueMs }, dueMs, atMs })
  const { prepared } = (await drawnRun(deps, run)).run
  await deps.store.advance({ run, from: ['due'], to: 'observing', prepared, deadlineMs: atMs + deps.timeouts.observeMs, atMs })
  return run
}

/** Requests every member’s observation and computes the agreement. */
export async function observeRun({ deps }: Pick<TestCoordinator, 'deps'>, run: Hex): Promise<RunRecord> {
  const drawn = await drawnRun(deps, run)
  await observe(deps, drawn, await memberTask(deps, drawn))
  return storedRun(deps, run)
}

/** Drives a run until it has ended, and mines the blocks that confirm its settlement. */
export async function settleRun(
  { deps, installation, clock }: Pick<TestCoordinator, 'deps'> & Partial<TestCoordinator>,
  run: Hex,
): Promise<RunRecord> {
  const node = installation?.node
  const miner = minerOf(node?.anvil.url ?? chainOf(deps, deps.homeChain).settings.rpcUrls[0] ?? '')
  const watchers = [...deps.chains.values()].map((chain) => watchChain(deps, chain))
  try {
    return await vi.waitFor(
      async () => {
        await driveRun(deps, await storedRun(deps, run))
        const isIncluded = node && (await deps.store.settlements(run)).some(({ status }) => status === 'included')
        await (isIncluded ? node.finalize() : miner.mine({ blocks: 1, interval: 0 }))
        // A public chain is polled at the pace of its blocks.
        if (node) await clock?.advance(isIncluded ? 20_000 : 1_000)
        for (const watcher of watchers) watcher.kick()
        const now = await storedRun(deps, run)
        if (now.endedMs === null) throw new Error(`Run ${run} is still ${now.status}: ${now.reason}`)
        return now
      },
      { timeout: 40_000, interval: 50 },
    )
  } finally {
    await Promise.all(watchers.map((watcher) => watcher.stop()))
  }
}

async function storedRun({ store }: RuntimeDeps, id: Hex): Promise<RunRecord> {
  const run = await store.run(id)
  if (!run) throw new Error(`There is no run ${id}.`)
  return run
}
