// After a restore, the engine repeats the triggers since the backup. An anchor contract ignores a report that it has already settled, but
// the v2 anchor stores no status for a feed write, and the repeated run has a newer timestamp. Without this check, its old value would
// become the feed’s latest.

import type { Hex } from 'viem'
import { sightingSchema } from '../../../bricks/kit'
import type { Chain, RestoreGap, RunRecord } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import { sentMsOf } from '../../protocol/attest/report-time'
import { attemptKeys } from '../../protocol/chain-watch/event-retry'
import { RESTORE_SKEW_MS } from '../../protocol/health/restore-skew'
import { runIdOf } from '../../protocol/observe/witness'
import { triggerOf } from '../../protocol/schedule/due'
import type { DeliveryEvent } from '../../protocol/settle/delivery-event'
import { chainOf, type RuntimeDeps } from '../deps'
import { deliveryOf } from '../runs/delivered'
import type { PreparedRun } from '../runs/load'
import { DeliveryReverts } from './check-delivery'
import { findFirstDelivery } from './lost-deliveries'
import { writesMovableFeed } from './movable-feed'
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

/** A call or an event is rarely retried more than once, so the search for its retries ends after this many. */
export const MAX_RETRY_DEPTH = 3

/** Returns the ids under which a run’s work may have been done: its own, and those of the other attempts at its event. */
export function attemptIdsOf({ id, deploymentId, input, triggerKey }: RunRecord): Hex[] {
  return sightingSchema.safeParse(input).success ? attemptKeys(triggerKey, MAX_RETRY_DEPTH).map((key) => runIdOf(deploymentId, key)) : [id]
}

/**
 * Returns the hash of the transaction in which this run wrote a v2 feed before a restore. Returns null if there is none, or if the report
 * is not such a write.
 * @throws {DeliveryReverts} with the code `feed_history_missing` if no node can search that far.
 * @throws {Fault} `chain_unreachable` or `chain_refused` if a later attempt may succeed.
 */
export async function findWriteBeforeRestore(deps: RuntimeDeps, loaded: PreparedRun, report: SlotReport): Promise<Hex | null> {
  const { run, bundle } = loaded
  if (!deliveryOf(report, run.prepared).isFeed) return null
  // A message that its sender repeats is due when it arrives again, which is after its first run.
  const trigger = deps.gaps?.length && run.turn !== null ? triggerOf(bundle.content, deps.catalogue) : null
  const fromMs = unrecordedSinceMs(trigger?.delivery ? { input: run.input, dueMs: sentMsOf(trigger, run) } : run, deps.gaps)
  if (fromMs === null && !trigger?.delivery) return null
  const chain = chainOf(deps, report.chain)
  if (!(await writesMovableFeed(chain, run.prepared, report))) return null
  const first = trigger?.delivery ? await findFirstDelivery(deps, loaded, report) : null
  if (first?.hash) return first.hash
  if (fromMs === null) return null
  const query = { anchor: report.anchor, deployment: run.deploymentId, runs: attemptIdsOf(run), fromMs }
  const isWrite = ({ delivered, receiver }: DeliveryEvent) => delivered && receiver === report.receiver
  const events = await searchDeliveries(chain, query, isWrite)
  if (!events) throw cannotSearch(chain, report, fromMs)
  return events.find(isWrite)?.hash ?? null
}

function cannotSearch({ settings: { id, name } }: Chain, { slot, receiver }: SlotReport, sinceMs: number): DeliveryReverts {
  const since = new Date(sinceMs).toISOString()
  return new DeliveryReverts({
    slot,
    chain: id,
    receiver,
    sent: false,
    code: 'feed_history_missing',
    message: `Nothing was sent to the feed ${receiver}: this run may have written it before the restore, and no RPC node of ${name} can search the events since ${since}.`,
    remedy: 'Later triggers write the feed as usual. To check this one, ask an admin to add an RPC node that keeps these events.',
  })
}
