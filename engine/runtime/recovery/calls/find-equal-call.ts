// Nodes return the calls of every copy of the database that they have worked for, and two copies may have signed the same work under
// different run ids. The equal call can also be made after an item was opened, so it is looked up whenever the item is read or retried.

import type { Hex } from 'viem'
import type { MadeCall } from '../../../adapters/prisma/store'
import { workOf } from '../../../protocol/settle/payload/work'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { findBrick } from '../../../workflow/compile/resolve'
import type { RuntimeDeps } from '../../deps'
import { REPEAT_WINDOW_MS } from '../../fence/judge-call'
import { isPrepared, withVersion } from '../../runs/load'
import { outcomeOf } from '../../runs/outcome'

type Deps = Pick<RuntimeDeps, 'store' | 'catalogue' | 'clock'>
type Report = { run: Hex; slot: number }
type SlotCall = MadeCall & { slot: number }

/** Payloads with the same work end with the same word, because a run’s id and time come before the work. */
const WORD_DIGITS = 64
/** A run without a transaction of its own must be evaluated to show its calls, so only this many are: those closest in time to a call. */
const MAX_EVALUATED_RUNS = 100

/**
 * Returns the calls of those reports that must be compared: they have the values of a recovered call that was not delivered, and the chain
 * checks no id of theirs. This database’s own calls count too, because the owner may sign the recovered one again first, or retry a retry.
 * Those from long after the recovered call’s item has closed are new work, such as next month’s payment, unless they are retries.
 */
export async function loadComparedCalls(deps: Deps, deployment: Hex, reports: readonly Report[]): Promise<Map<Report, MadeCall>> {
  const compared = new Map<Report, MadeCall>()
  if (reports.length === 0) return compared
  const recovered = (await deps.store.undeliveredRecoveredCalls(deployment)).filter((call) => !isKeyed(batchOf(call)))
  if (recovered.length === 0) return compared
  const originals = recovered.map((call) => ({ work: workOf(call), untilMs: (call.closedMs ?? Infinity) + REPEAT_WINDOW_MS }))
  for (const report of reports) {
    const isOfReport = ({ runId, slot }: SlotCall) => runId === report.run && slot === report.slot
    const call = recovered.find(isOfReport) ?? (await evaluateCalls(deps, report.run)).find(isOfReport)
    if (!call) continue
    const work = workOf(call)
    const isRetried = (await deps.store.run(report.run))?.kind === 'call_retry'
    if (originals.some((one) => one.work === work && (isRetried || call.timeMs <= one.untilMs))) compared.set(report, call)
  }
  return compared
}

/**
 * Returns, for each of a deployment’s `calls`, the time of an equal call that another run has made or is making. Of several, it is the
 * closest in time. The search reads all of the deployment’s stored calls, so a page of open items shares one.
 */
export async function findEqualCalls(deps: Deps, deployment: Hex, calls: readonly MadeCall[]): Promise<Map<MadeCall, number>> {
  const timesMs = new Map<MadeCall, number>()
  if (calls.length === 0) return timesMs
  const candidates = (await listCandidates(deps, deployment, calls)).map((call) => ({ ...call, work: workOf(call) }))
  for (const call of calls) {
    const work = workOf(call)
    const unknown = await deps.store.findUnknownCalls(deployment, [], work)
    const equal = [...unknown.filter(({ delivered }) => delivered), ...candidates.filter((one) => one.work === work)]
    const times = equal.flatMap(({ runId, timeMs }) => (runId === call.runId ? [] : timeMs))
    const [closestMs] = times.sort((a, b) => Math.abs(a - call.timeMs) - Math.abs(b - call.timeMs))
    if (closestMs !== undefined) timesMs.set(call, closestMs)
  }
  return timesMs
}

/** Returns the calls of this database’s runs, and the other recovered ones, that may equal one of `calls`. */
async function listCandidates(deps: Deps, deployment: Hex, calls: readonly MadeCall[]): Promise<MadeCall[]> {
  const endings = new Set(calls.map(({ payload }) => payload.slice(-WORD_DIGITS)))
  const dueTimesMs = calls.map(({ timeMs }) => timeMs)
  const [candidates, runs] = await Promise.all([
    deps.store.madeCallsEndingWith(deployment, [...endings], deps.clock.nowMs()),
    deps.store.runsWithUnstoredCalls(deployment, dueTimesMs, MAX_EVALUATED_RUNS),
  ])
  for (const run of runs) candidates.push(...(await evaluateCalls(deps, run)))
  return candidates
}

async function evaluateCalls(deps: Deps, runId: Hex): Promise<SlotCall[]> {
  const run = await deps.store.run(runId)
  const loaded = run && (await withVersion(deps, run))
  if (!loaded || !isPrepared(loaded)) return []
  // The outcome of a run with a brick that has since been removed is unknown.
  if (loaded.bundle.content.plan.steps.some(({ brick, version }) => !findBrick(deps.catalogue, brick, version))) return []
  const { reports } = await outcomeOf(deps, loaded)
  return reports.map(({ slot, chain, receiver, payload }) => ({ runId, slot, chain, receiver, payload, timeMs: loaded.run.dueMs }))
}
