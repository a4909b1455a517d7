// Decides which of the calls on a chain are unknown to this database, and stores those.

import type { Hex } from 'viem'
import { DAY_MS } from '../../../bricks/kit/time/day'
import type { SlotReport } from '../../protocol/attest/attestation'
import { operatorsOf } from '../../protocol/deploy/terms'
import type { UnknownCall } from '../../protocol/health/fence'
import { RESTORE_SKEW_MS } from '../../protocol/health/restore-skew'
import type { NewRunEvent } from '../../protocol/record/events'
import { workOf } from '../../protocol/settle/payload/work'
import { inBatches } from '../async/in-batches'
import { mapConcurrent } from '../async/map-concurrent'
import type { RuntimeDeps } from '../deps'
import { isPrepared, type LoadedVersion, loadVersion, withVersion } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { describeCall } from './describe-call'
import { isPaidByCopiedIds, retryIdsOf } from './guarded-calls'
import { readStateLostMs } from './scan-cursor'
import { skipUsedNonces } from './skip-used-nonces'

/** The slot of a call on a Substrate chain, which shows only its run. */
export const ANY_SLOT = -1
/** The codes of runs that the fence has cancelled before any report was signed. */
const UNSIGNED_CODES = ['calls_held', 'call_repeats']

/** A call as its chain shows it. */
export interface ChainCall extends Pick<UnknownCall, 'slot' | 'receiver' | 'hash' | 'delivered'> {
  deployment: Hex
  run: Hex
  /** Reads the details that cost further requests. Returns null if the call turns out to be a feed write. */
  read(): Promise<{ timeMs: number; payload: Hex | null; bundle?: Hex | undefined } | null>
}

/** Stores those of a deployment’s calls that none of its runs has made. `calls` are in the chain’s order. It is idempotent. */
export async function recordUnknownCalls(deps: RuntimeDeps, loaded: LoadedVersion, chain: string, calls: readonly ChainCall[]) {
  const { store, clock, catalogue } = deps
  const { id } = loaded.deployment
  const newestBySlot = new Map(calls.map((call) => [`${call.run}/${call.slot}`, call]))
  for (const batch of inBatches(await store.withoutRecordedCalls(chain, [...newestBySlot.values()]))) {
    const isRecalled = await loadRecallRule(deps, loaded)
    const retried = new Map((await store.retryableCalls(id, chain)).flatMap((item) => retryIdsOf(id, item).map((run) => [run, item])))
    const unknown: UnknownCall[] = []
    const lostPayments: Hex[] = []
    await mapConcurrent(batch, async ({ run: runId, slot, receiver, hash, delivered, read }) => {
      const details = await read()
      if (!details) return
      const { timeMs, payload } = details
      const work = payload && workOf({ chain, receiver, payload })
      if (await isOwnCall(deps, { runId, slot, work })) return
      // A retry’s id follows from its call, so the open item of that call accounts for it.
      const item = retried.get(runId)
      if (item && delivered) await store.closeRetriedItem(item, runId, clock.nowMs())
      const hasKnownIds = isLostRunOf(deps, loaded, details)
      const isGuardedByChain = hasKnownIds && isPaidByCopiedIds(catalogue, loaded, { chain, receiver, payload })
      if (isGuardedByChain) lostPayments.push(runId)
      // A payment that has reverted is still owed, and nothing else may show that.
      const isAccountedFor = delivered && (item !== undefined || isGuardedByChain)
      const unmatchedStatus = isRecalled(timeMs) ? 'recalled' : 'open'
      unknown.push({
        chain,
        runId,
        slot,
        receiver,
        hash,
        delivered,
        timeMs,
        work,
        updatedMs: clock.nowMs(),
        matchedBy: item?.run ?? null,
        summary: payload ? describeCall(loaded.bundle.content, catalogue, { receiver, payload }) : `the call of run ${runId}`,
        hasKnownIds,
        status: isAccountedFor ? 'matched' : unmatchedStatus,
      })
    })
    await skipUsedNonces(deps, loaded, lostPayments)
    if (unknown.length > 0) await store.addUnknownCalls(id, unknown, clock.nowMs())
  }
}

/**
 * Whether a restore explains a call, and this very bundle has made it. A lost upgrade may have paid the same items under another job or
 * other ids, and a call long after a restore comes from another copy, which its owner must hear of.
 */
function isLostRunOf({ gaps = [] }: RuntimeDeps, loaded: LoadedVersion, call: { timeMs: number; bundle?: Hex | undefined }): boolean {
  const marginMs = loaded.terms.validityMs + RESTORE_SKEW_MS
  return call.bundle === loaded.bundle.digest && gaps.some(({ toMs }) => call.timeMs <= toMs + marginMs)
}

/** Whether members may have signed this call for a run of this database. That run follows it, and opens an item if it cannot be compared. */
async function isOwnCall(deps: RuntimeDeps, { runId, slot, work }: Pick<UnknownCall, 'runId' | 'slot' | 'work'>): Promise<boolean> {
  const { store } = deps
  const run = await store.run(runId)
  const loaded = run && (await store.agreement(runId)) && (await withVersion(deps, run))
  if (!loaded || !isPrepared(loaded)) return false
  const events = run.status === 'cancelled' ? await store.events(runId, 0) : []
  if (events.some(isUnsignedEnd)) return false
  const { reports } = await outcomeOf(deps, loaded)
  return reports.some((report) => isCallOfReport({ slot, work }, report))
}

/** Whether an event says that the fence has cancelled its run before any report was signed. */
export const isUnsignedEnd = ({ type, data }: NewRunEvent): boolean => type === 'run.ended' && UNSIGNED_CODES.includes(data.code ?? '')

/** Whether a call fits a report of its run, as far as the chain shows its slot and its work. */
export function isCallOfReport({ slot, work }: Pick<UnknownCall, 'slot' | 'work'>, report: SlotReport): boolean {
  if (slot === ANY_SLOT) return true
  return report.slot === slot && (work === null || work === workOf(report))
}

/** Operators’ nodes return their calls and the state after a restore or a transfer, so the calls that they signed before it hold nothing. */
async function loadRecallRule(deps: RuntimeDeps, loaded: LoadedVersion) {
  const { store, gaps = [] } = deps
  if (!operatorsOf(loaded.terms)) return () => false
  const transferMs = (await store.transferOf(loaded.deployment.id))?.transfer?.act.expiryMs ?? 0
  const untilMs = recalledUntilMs(loaded, gaps, transferMs)
  const afterMs = await loadSimulatedUntilMs(deps, loaded)
  return (timeMs: number) => afterMs < timeMs && timeMs <= untilMs
}

/**
 * Returns the latest time of a call that simulated workers may have signed before operators took over. Nodes know none of these calls, and
 * may lack their state. A version that was recovered from the nodes dates from its recovery, because the time of the change is lost.
 */
async function loadSimulatedUntilMs(deps: RuntimeDeps, { deployment, version: newest }: LoadedVersion): Promise<number> {
  const stateLostMs = await readStateLostMs(deps, deployment.id)
  // Their terms were lost with their state, so their reports may have had the longest validity.
  if (stateLostMs) return stateLostMs + DAY_MS + RESTORE_SKEW_MS
  // No call is excluded if the first version already has operators.
  let validityMs = Number.NEGATIVE_INFINITY
  for (let n = 1; n <= newest.n; n++) {
    const { terms, version } = await loadVersion(deps, deployment.id, n)
    if (operatorsOf(terms)) return version.createdMs + validityMs + RESTORE_SKEW_MS
    validityMs = Math.max(validityMs, terms.validityMs)
  }
  return Number.POSITIVE_INFINITY
}

/** Returns the latest time of a call that a version’s operators have signed before its newest restore or transfer. */
export function recalledUntilMs({ terms, version }: LoadedVersion, gaps: NonNullable<RuntimeDeps['gaps']>, transferMs: number): number {
  const restoredMs = gaps.findLast(({ fromMs }) => version.createdMs <= fromMs)?.toMs ?? 0
  return Math.max(transferMs, restoredMs) + terms.validityMs + RESTORE_SKEW_MS
}
