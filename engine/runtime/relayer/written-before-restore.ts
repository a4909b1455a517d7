// After a restore, the engine repeats the triggers since the backup. An anchor contract ignores a report that it has already settled, but
// the v2 anchor stores no status for a feed write, and the repeated run has a newer timestamp. Without this check, its old value would
// become the feed’s latest.

import type { Hex } from 'viem'
import { sightingSchema } from '../../../bricks/kit'
import type { Chain, RestoreGap, RunRecord } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import { sentMsOf } from '../../protocol/attest/report-time'
import { isRetry, retryKey } from '../../protocol/attest/retry'
import { attemptKeys } from '../../protocol/chain-watch/event-retry'
import { runIdOf } from '../../protocol/observe/witness'
import { triggerOf } from '../../protocol/schedule/due'
import type { DeliveryEvent } from '../../protocol/settle/delivery-event'
import { chainOf, type RuntimeDeps } from '../deps'
import { deliveryOf } from '../runs/delivered'
import { isDeliveredOnEvm, type RunRef } from '../runs/evm-delivery'
import { loadVersion, type PreparedRun } from '../runs/load'
import { DeliveryReverts } from './check-delivery'
import { findFirstDelivery, MAX_RETRY_DEPTH, UNKNOWN_RETRY } from './lost-deliveries'
import { writesMovableFeed } from './movable-feed'
import { RESTORE_SKEW_MS } from './restore-skew'
import { searchDeliveries } from './search-deliveries'

/**
 * Returns the earliest time at which this run may have been settled without the restored database knowing of it, or null if that is
 * impossible.
 */
export function unrecordedSinceMs({ input, dueMs }: Pick<RunRecord, 'input' | 'dueMs'>, gaps: readonly RestoreGap[] = []): number | null {
  // The run of a chain trigger is due when its block is found, which may be long after the restore.
  const triggerMs = Math.min(sightingSchema.safeParse(input).data?.block.timeMs ?? dueMs, dueMs)
  const starts = gaps.filter(({ toMs }) => triggerMs <= toMs + RESTORE_SKEW_MS).map(({ fromMs }) => fromMs)
  return starts.length === 0 ? null : Math.max(triggerMs, Math.min(...starts)) - RESTORE_SKEW_MS
}

/** Returns the ids under which a run’s work may have been done before a restore: its own, and those of the other attempts at its event. */
function possibleRunIds({ gaps }: RuntimeDeps, run: RunRecord): Hex[] {
  if (!sightingSchema.safeParse(run.input).success || unrecordedSinceMs(run, gaps) === null) return [run.id]
  return attemptKeys(run.triggerKey, MAX_RETRY_DEPTH).map((key) => runIdOf(run.deploymentId, key))
}

/** Whether `isDelivered` holds for a retry of a run’s call. A retry’s id follows from its call. */
export async function isRetryDelivered({ deployment, run }: RunRef, report: SlotReport, isDelivered: (retry: RunRef) => Promise<boolean>) {
  for (let [id, depth] = [run, 0]; depth < MAX_RETRY_DEPTH; depth++) {
    id = runIdOf(deployment, retryKey({ run: id, slot: report.slot }))
    if (await isDelivered({ deployment, run: id })) return true
  }
  return false
}

/**
 * The owner may have had an open call signed again just before the last restore, which has lost that retry. Returns when such a retry
 * expires, or null if the report is not an open call, or nothing was restored.
 */
export async function lostRetryExpiryMs(deps: RuntimeDeps, { run, terms }: PreparedRun, report: SlotReport) {
  const gap = deps.gaps?.at(-1)
  if (!gap) return null
  const item = await deps.store.itemState(run.id, report.slot)
  if (item?.closedAs !== null || !item.canRetry) return null
  // The newest version signs a retry.
  const deployment = await deps.store.deployment(run.deploymentId)
  const newest = await loadVersion(deps, run.deploymentId, deployment?.version ?? run.version)
  return gap.toMs + Math.max(terms.validityMs, newest.terms.validityMs)
}

/**
 * Finds a delivery that a restore has lost the record of, and that the anchor would not recognise: this run’s write to a v2 feed, a retry
 * of its call, or the write of another attempt at its event.
 */
export async function findWriteBeforeRestore(deps: RuntimeDeps, loaded: PreparedRun, report: SlotReport) {
  const { run } = loaded
  const delivery = deliveryOf(report, run.prepared)
  if (delivery.isFeed) {
    const hash = await findFeedWrite(deps, loaded, report)
    return hash && { hash }
  }
  // A message or a retry can come again at any time after the restore, under the same id.
  if (!deps.gaps?.length || (run.turn === null && unrecordedSinceMs(run, deps.gaps) === null)) return null
  const isDelivered = (retry: RunRef) => isDeliveredOnEvm(chainOf(deps, report.chain), retry, delivery)
  for (const id of possibleRunIds(deps, run)) {
    const attempt = { deployment: run.deploymentId, run: id }
    if ((id !== run.id && (await isDelivered(attempt))) || (await isRetryDelivered(attempt, report, isDelivered)))
      return { hash: '', isRelayed: true as const }
  }
  const first = isRetry(run) ? await findFirstDelivery(deps, loaded, report) : null
  if (first === 'unknown')
    throw new DeliveryReverts({ slot: report.slot, chain: report.chain, receiver: report.receiver, ...UNKNOWN_RETRY })
  // The anchor itself ignores a second report in the same slot.
  return first && (first.run !== run.id || first.slot !== report.slot) ? { hash: '', isRelayed: true as const } : null
}

/**
 * Returns the hash of the transaction in which this run wrote a v2 feed before a restore. Returns null if there is none, or if the report
 * is not such a write.
 * @throws {DeliveryReverts} with the code `feed_history_missing` if no node can search that far.
 * @throws {Fault} `chain_unreachable` or `chain_refused` if a later attempt may succeed.
 */
async function findFeedWrite(deps: RuntimeDeps, loaded: PreparedRun, report: SlotReport): Promise<Hex | null> {
  const { run, bundle } = loaded
  // A message that its sender repeats is due when it arrives again, which is after its first run.
  const trigger = deps.gaps?.length && run.turn !== null ? triggerOf(bundle.content, deps.catalogue) : null
  const fromMs = unrecordedSinceMs(trigger?.delivery ? { input: run.input, dueMs: sentMsOf(trigger, run) } : run, deps.gaps)
  if (fromMs === null && !trigger?.delivery) return null
  const chain = chainOf(deps, report.chain)
  if (!(await writesMovableFeed(chain, run.prepared, report))) return null
  const first = trigger?.delivery ? await findFirstDelivery(deps, loaded, report) : null
  if (first !== 'unknown' && first?.hash) return first.hash
  if (fromMs === null) return null
  const query = { anchor: report.anchor, deployment: run.deploymentId, runs: possibleRunIds(deps, run), fromMs }
  const isWrite = ({ delivered, receiver }: DeliveryEvent) => delivered && receiver === report.receiver
  const events = await searchDeliveries(chain, query, isWrite)
  if (!events) throw cannotSearch(chain, report, fromMs)
  return events.find(isWrite)?.hash ?? null
}

function cannotSearch({ settings: { id, name } }: Chain, { slot, receiver }: SlotReport, sinceMs: number): DeliveryReverts {
  const since = new Date(sinceMs).toISOString()
  return new DeliveryReverts({
    ...{ slot, chain: id, receiver, sent: false, code: 'feed_history_missing' },
    message: `Nothing was sent to the feed ${receiver}: this run may have written it before the restore, and no RPC node of ${name} can search the events since ${since}.`,
    remedy: 'Later triggers write the feed as usual. To check this one, ask an admin to add an RPC node that keeps these events.',
  })
}
