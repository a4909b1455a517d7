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
/** A run without a transaction of its own must be evaluated to show its calls, so only this many are, those closest in time first. */
const MAX_EVALUATED_RUNS = 100

/**
 * Returns the time of a call that equals a recovered one, and that another run has made or is making. Of several, it is the closest in time.
 * Returns undefined if there is none, or if the chain checks the call’s ids.
 */
export async function findEqualCallMs(deps: Deps, { chain, payload, report, run: { dueMs } }: KeptCall): Promise<number | undefined> {
  const { store } = deps
  const { deployment, receiver } = report
  if (isKeyed(batchOf({ receiver, payload }))) return undefined
  const work = workOf({ chain, receiver, payload })
  const [unknown, stored, runs] = await Promise.all([
    store.findUnknownCalls(deployment, [], work),
    store.madeCallsEndingWith(deployment, payload.slice(-WORD_DIGITS)),
    store.runsWithUnstoredCalls(deployment, dueMs, MAX_EVALUATED_RUNS),
  ])
  const evaluated: MadeCall[] = []
  for (const run of runs) evaluated.push(...(await evaluateCalls(deps, run)))
  const equal = [...unknown.filter(({ delivered }) => delivered), ...[...stored, ...evaluated].filter((call) => workOf(call) === work)]
  const times = equal.flatMap(({ runId, timeMs }) => (runId === report.run ? [] : timeMs))
  return times.sort((a, b) => Math.abs(a - dueMs) - Math.abs(b - dueMs))[0]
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
