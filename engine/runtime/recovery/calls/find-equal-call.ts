// Nodes return the calls of every copy of the database that they have worked for, and two copies may have signed the same work under
// different run ids. The equal call can also be made after an item was opened, so it is looked up whenever the item is read or retried.

import type { Hex } from 'viem'
import type { MadeCall } from '../../../adapters/prisma/store'
import type { KeptCall } from '../../../protocol/attest/kept-call'
import { workOf } from '../../../protocol/settle/payload/work'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { findBrick } from '../../../workflow/compile/resolve'
import type { RuntimeDeps } from '../../deps'
import { isPrepared, withVersion } from '../../runs/load'
import { outcomeOf } from '../../runs/outcome'

type Deps = Pick<RuntimeDeps, 'store' | 'catalogue'>

/** Payloads with the same work end with the same word, because a run’s id and time come before the work. */
const WORD_DIGITS = 64
/** A run without a transaction of its own must be evaluated to show its calls, so only this many are: those closest in time to a call. */
const MAX_EVALUATED_RUNS = 100

/**
 * Returns, for each of a deployment’s recovered calls, the time of an equal call that another run has made or is making. Of several, it is
 * the closest in time. A call has no entry if there is none, or if the chain checks its ids. The search reads all of the deployment’s
 * stored calls, so a page of open items shares one.
 */
export async function findEqualCalls(deps: Deps, deployment: Hex, calls: readonly KeptCall[]): Promise<Map<KeptCall, number>> {
  const timesMs = new Map<KeptCall, number>()
  const unkeyed = calls.filter(({ payload, report: { receiver } }) => !isKeyed(batchOf({ receiver, payload })))
  if (unkeyed.length === 0) return timesMs
  const candidates = (await listCandidates(deps, deployment, unkeyed)).map((call) => ({ ...call, work: workOf(call) }))
  for (const call of unkeyed) {
    const { chain, payload, report, run } = call
    const work = workOf({ chain, receiver: report.receiver, payload })
    const unknown = await deps.store.findUnknownCalls(deployment, [], work)
    const equal = [...unknown.filter(({ delivered }) => delivered), ...candidates.filter((one) => one.work === work)]
    const times = equal.flatMap(({ runId, timeMs }) => (runId === report.run ? [] : timeMs))
    const [closestMs] = times.sort((a, b) => Math.abs(a - run.dueMs) - Math.abs(b - run.dueMs))
    if (closestMs !== undefined) timesMs.set(call, closestMs)
  }
  return timesMs
}

/** Returns the calls of this database’s runs, and the other recovered ones, that may equal one of `calls`. */
async function listCandidates(deps: Deps, deployment: Hex, calls: readonly KeptCall[]): Promise<MadeCall[]> {
  const endings = new Set(calls.map(({ payload }) => payload.slice(-WORD_DIGITS)))
  const dueTimesMs = calls.map(({ run }) => run.dueMs)
  const [candidates, runs] = await Promise.all([
    deps.store.madeCallsEndingWith(deployment, [...endings]),
    deps.store.runsWithUnstoredCalls(deployment, dueTimesMs, MAX_EVALUATED_RUNS),
  ])
  for (const run of runs) candidates.push(...(await evaluateCalls(deps, run)))
  return candidates
}

async function evaluateCalls(deps: Deps, runId: Hex): Promise<MadeCall[]> {
  const run = await deps.store.run(runId)
  const loaded = run && (await withVersion(deps, run))
  if (!loaded || !isPrepared(loaded)) return []
  // The outcome of a run with a brick that has since been removed is unknown.
  if (loaded.bundle.content.plan.steps.some(({ brick, version }) => !findBrick(deps.catalogue, brick, version))) return []
  const { reports } = await outcomeOf(deps, loaded)
  return reports.map(({ chain, receiver, payload }) => ({ runId, chain, receiver, payload, timeMs: loaded.run.dueMs }))
}
