import type { Hex } from 'viem'
import { vi } from 'vitest'
import { scheduledKey } from '../../schedule/due'
import type { MemberTask, RunRecord } from '../../world'
import { drive } from '../coordinator/drive'
import { memberTask } from '../coordinator/member-task'
import { observe } from '../coordinator/observe'
import { prepare } from '../coordinator/prepare'
import { isPrepared, loadVersion, type PreparedRun } from '../runs/load'
import { newRun } from '../runs/new-run'
import { deployGraph, feedGraph } from '../testing/installation.fixture'
import { watchChain } from '../tx-monitor/watch'
import type { RuntimeWorld } from '../world'
import type { TestCoordinator } from './coordinator.fixture'

/** A deployment that is due every minute. */
export const deployMinutely = ({ installation }: TestCoordinator, n: number): Promise<Hex> =>
  deployGraph(
    installation,
    feedGraph(installation.source.origin, { brick: 'cron', config: { expression: '* * * * *', timeZone: 'UTC' } }),
    n,
  )

/** A run with its committee, drawn now unless it was before. */
export async function drawnRun(world: RuntimeWorld, id: Hex): Promise<PreparedRun> {
  const run = await storedRun(world, id)
  const loaded = { run, ...(await loadVersion(world, run.deploymentId, run.version)) }
  if (isPrepared(loaded)) return loaded
  // A new epoch’s block must have settled for a moment.
  const drawn = await vi.waitFor(() => prepare(world, loaded), { timeout: 15_000, interval: 200 })
  if (drawn) return drawn
  throw new Error(`The run was not prepared: ${(await storedRun(world, id)).reason}`)
}

/** What each member of a run’s committee is shown. */
export async function tasksOf(world: RuntimeWorld, id: Hex): Promise<MemberTask[]> {
  const drawn = await drawnRun(world, id)
  const task = await memberTask(world, drawn)
  return drawn.run.prepared.committee.members.map((worker) => ({ ...task, worker }))
}

/** The minute that it is. */
export const minuteOf = ({ world }: TestCoordinator): number => Math.floor(world.clock.nowMs() / 60_000) * 60_000

/** Starts the run of a minute, and writes its committee down, as a process does that dies while members look. */
export async function prepareRun(coordinator: TestCoordinator, deployment: Hex, dueMs = minuteOf(coordinator)): Promise<Hex> {
  const { world } = coordinator
  const atMs = world.clock.nowMs()
  const start = { deployment, version: 1, triggerKey: scheduledKey('cron', dueMs), input: { scheduledAtMs: dueMs }, dueMs, atMs }
  const due = newRun({ ...start, exclusive: false })
  const { run } = due
  await world.store.startRun(due, due)
  const { prepared } = (await drawnRun(world, run)).run
  await world.store.advance({ run, from: ['due'], to: 'observing', prepared, deadlineMs: atMs + world.timeouts.observeMs, atMs })
  return run
}

/** Has every member observe, and judges what they say. */
export async function observeRun({ world }: Pick<TestCoordinator, 'world'>, run: Hex): Promise<RunRecord> {
  const drawn = await drawnRun(world, run)
  await observe(world, drawn, await memberTask(world, drawn))
  return storedRun(world, run)
}

/** Takes an agreed run to its end. */
export async function settleRun({ world }: Pick<TestCoordinator, 'world'>, run: Hex): Promise<RunRecord> {
  const watchers = [...world.chains.values()].map((chain) => watchChain(world, chain))
  try {
    return await vi.waitFor(
      async () => {
        await drive(world, await storedRun(world, run))
        for (const watcher of watchers) watcher.kick()
        const now = await storedRun(world, run)
        if (now.endedMs === null) throw new Error(`Run ${run} is still ${now.status}: ${now.reason}`)
        return now
      },
      { timeout: 20_000, interval: 200 },
    )
  } finally {
    await Promise.all(watchers.map((watcher) => watcher.stop()))
  }
}

async function storedRun({ store }: RuntimeWorld, id: Hex): Promise<RunRecord> {
  const run = await store.run(id)
  if (!run) throw new Error(`There is no run ${id}.`)
  return run
}
