// A payday is recorded when the schedule’s cursor passes it, and is judged here once no run is working on it. No path that ends or skips a
// run has to know of paydays: whatever has kept one from being paid, its row is still there.

import { Fault } from '../../../bricks/kit'
import type { PaydayCheck, Paydays } from '../../adapters/prisma/store'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { stopReasonOf } from '../../protocol/attest/tail-result'
import { runIdOf } from '../../protocol/observe/witness'
import { hasTimeCondition, owedWritesOf } from '../../protocol/paydays/owed-writes'
import { triggerOf } from '../../protocol/schedule/due'
import { paydayWorkOf } from '../../protocol/settle/safe-batch/item-keys'
import type { BundleContent } from '../../workflow/bundle/bundle'
import type { Catalogue } from '../../workflow/compile/catalogue'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { mapConcurrent } from '../async/map-concurrent'
import { markProgress } from '../async/stuck-loops'
import type { RuntimeDeps } from '../deps'
import { destinationOf } from '../destinations'
import { isPrepared, type LoadedRun, loadVersion } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { type LoadedPayday, loadPayday, type Payment } from './load-payday'
import { describeMissedPayday } from './payday-item'
import { readPayment } from './read-payment'
import { recordMissedPayday } from './record-payday'

const BATCH_SIZE = 100
/** A long outage leaves thousands of paydays, which must not hold up the rest of the loop. */
const MAX_BATCHES = 5
const MIN_INTERVAL_MS = 5_000
const MAX_INTERVAL_MS = 600_000
/** An open payday is looked up on chain after this fraction of its age. */
const BACKOFF = 16

/** Closes the paydays that are paid or dismissed, and opens an item for each other one. Several engines may do so at once. */
export async function checkPaydays(deps: RuntimeDeps, signal?: AbortSignal): Promise<void> {
  const nowMs = deps.clock.nowMs()
  const problems = new Map<string, string>()
  const broken: Paydays['deployment'][] = []
  for (let batch = 0; batch < MAX_BATCHES && !signal?.aborted; batch++) {
    const due = await deps.store.duePaydays(nowMs, BATCH_SIZE, broken)
    if (due.length === 0) return
    await mapConcurrent([...new Set(due.map(({ deployment }) => deployment))], async (deployment) => {
      try {
        for (const row of due) {
          if (row.deployment !== deployment || signal?.aborted) continue
          markProgress(signal)
          await checkRow(deps, row, problems)
        }
      } catch (error) {
        broken.push(deployment)
        deps.log(`The paydays of ${deployment} cannot be checked: ${Fault.from(error).message}`, { deployment })
      }
    })
  }
}

async function checkRow(deps: RuntimeDeps, row: Paydays, problems: Map<string, string>): Promise<void> {
  const parts = row.run && row.fromMs === row.untilMs ? [row] : await loadOwedTimes(deps, row)
  if (row.fromMs !== row.untilMs || parts.length === 0) return deps.store.splitPaydays(row, parts)
  const payday = await loadPayday(deps, row)
  const { unpaid = [], ...check } = await judgePayday(deps, payday, row, problems)
  await deps.store.savePayday(row, check)
  await recordMissedPayday(deps, payday, check, unpaid)
}

async function loadOwedTimes(deps: RuntimeDeps, row: Paydays) {
  const { bundle } = await loadVersion(deps, row.deployment, row.version)
  return splitRange(deps, bundle.content, row)
}

/** Returns the first owed times of a range, followed by the rest of it. */
export function splitRange(
  { catalogue, gaps }: Pick<RuntimeDeps, 'catalogue' | 'gaps'>,
  content: BundleContent,
  { deployment, fromMs, untilMs, cause }: Paydays,
) {
  const [writes, trigger] = [owedWritesOf(content, catalogue), triggerOf(content, catalogue, deployment)]
  // After a restore, times that look like downtime or a pause may have had runs that failed.
  const isRestored = gaps?.some((gap) => fromMs <= gap.toMs && untilMs >= gap.fromMs)
  const isLeftOut = !isRestored && (cause === 'pause' || (cause === 'downtime' && trigger?.missed === 'skip'))
  if (!trigger || !writes.some(({ isDeclared }) => isDeclared || !isLeftOut)) return []
  const parts: Pick<Paydays, 'fromMs' | 'untilMs'>[] = []
  for (let atMs = trigger.next(fromMs - 1); atMs !== null && atMs <= untilMs; atMs = trigger.next(atMs)) {
    if (parts.length === BATCH_SIZE) return [...parts, { fromMs: atMs, untilMs }]
    parts.push({ fromMs: atMs, untilMs: atMs })
  }
  return parts
}

/**
 * Decides whether a payday is closed, watched or missed. `problems` has the chains that have failed in this pass, so that each costs one
 * timeout.
 */
export async function judgePayday(
  deps: RuntimeDeps,
  payday: LoadedPayday,
  { cause }: Paydays,
  problems: Map<string, string>,
): Promise<PaydayCheck & { unpaid?: Payment[] }> {
  const { payments, paydayMs } = payday
  const run = runIdOf(payday.deployment.id, payday.triggerKey)
  // With a condition on the time, a late run for one of the times that share an id may not pay it.
  let work = hasTimeCondition(payday.bundle.content, deps.catalogue) ? null : paydayWorkOf(payments)
  if (payday.run?.endedMs === null) return { run, work, checkMs: 0 }

  const nowMs = deps.clock.nowMs()
  const unpaid: Payment[] = []
  let isFinal = true
  for (const payment of payday.isDismissed ? [] : payments) {
    const result = await resultOfRun(deps, payday, payment)
    // A time at which nothing is due does not close an earlier one with the same id.
    if (result === 'not_due') work = null
    if (result) continue
    const { chain } = payment.account
    try {
      const reading = problems.has(chain) ? undefined : await readPayment(deps, payday, payment)
      // A chain that mines on demand must be made to show the expiry.
      if (reading?.awaited && nowMs > reading.awaited.validUntilMs) await destinationOf(chain).confirmExpiry(deps, run, reading.awaited)
      if (reading?.isPaid) isFinal &&= reading.isCertain
      else unpaid.push(payment)
    } catch (error) {
      if (!(error instanceof Fault)) throw error
      problems.set(chain, error.message)
      unpaid.push(payment)
    }
  }
  const problem = unpaid.map(({ account }) => problems.get(account.chain)).find(Boolean)
  const ageMs = nowMs - (payday.run?.endedMs ?? (problem ? nowMs : paydayMs))
  const checkMs = nowMs + Math.ceil(Math.min(Math.max(ageMs / BACKOFF, MIN_INTERVAL_MS), MAX_INTERVAL_MS))
  if (unpaid.length === 0) return { run, work, checkMs: isFinal ? null : checkMs }
  return { run, work, checkMs, unpaid, missed: await describeMissedPayday(deps, payday, { cause, unpaid, problem }) }
}

type RunResult = 'handled' | 'not_due' | false

/** Whether a payday’s run has delivered a payment, has an item for its call, or has a quorum for the result that it is not due. */
async function resultOfRun(deps: RuntimeDeps, payday: LoadedPayday, { node, slot }: Payment): Promise<RunResult> {
  const { store, catalogue } = deps
  const loaded = payday.run && { ...payday, run: payday.run }
  if (!loaded) return false
  if (await store.itemState(loaded.run.id, slot)) return 'handled'
  if (!isPrepared(loaded)) return false
  const { id, prepared } = loaded.run
  if (!hasOutcomeQuorum(await store.attestations(id), prepared.committee.q)) return false
  return resultOfOutcome(loaded, await outcomeOf(deps, loaded), node, catalogue)
}

/** Whether `quorum` members have signed a run’s outcome. */
export const hasOutcomeQuorum = (attestations: readonly { slot: number }[], quorum: number): boolean =>
  attestations.filter(({ slot }) => slot === OUTCOME_SLOT).length >= quorum

/** Whether the outcome that a quorum has signed settles the payment of the step `node`, or shows that it is not due. */
export function resultOfOutcome(
  { run: { status, act }, bundle }: Pick<LoadedRun, 'run' | 'bundle'>,
  { reports, traces, code }: TailResult,
  node: string,
  catalogue: Catalogue,
): RunResult {
  if (reports.some((report) => report.node === node)) return status === 'settled' && 'handled'
  const trace = ownEntryOf(traces, node)
  // The owner has asked a late run to pay. Its sources may no longer show what was due, so it cannot close the payday unpaid.
  if (act || trace?.state !== 'skipped') return false
  const isStoppedByFault =
    stopReasonOf(bundle.content.plan.steps, traces, catalogue) !== undefined && Object.values(traces).some(({ fault }) => fault)
  return (trace.isNothingDue ?? (code === undefined && !trace.because && !isStoppedByFault)) && 'not_due'
}
