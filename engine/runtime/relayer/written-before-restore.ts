// After a restore, the engine repeats the triggers since the backup. An anchor contract ignores a report that it has already settled, but
// the v2 anchor stores no status for a feed write, and the repeated run has a newer timestamp. Without this check, its old value would
// become the feed’s latest.

import type { Hex } from 'viem'
import { Fault, sightingSchema } from '../../../bricks/kit'
import type { Chain, RestoreGap, RunRecord } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import { sentMsOf } from '../../protocol/attest/report-time'
import { retryKey } from '../../protocol/attest/retry'
import { attemptKeys } from '../../protocol/chain-watch/event-retry'
import { isPrunedHistoryError } from '../../protocol/chain-watch/pruned-history'
import { runIdOf } from '../../protocol/observe/witness'
import { triggerOf } from '../../protocol/schedule/due'
import { DELIVERY_SELECTORS, readDeliveryEvent } from '../../protocol/settle/delivery-event'
import { chainOf, type RuntimeDeps } from '../deps'
import { deliveryOf } from '../runs/delivered'
import { isDeliveredOnEvm, type RunRef } from '../runs/evm-delivery'
import { loadVersion, type PreparedRun } from '../runs/load'
import { DeliveryReverts } from './check-delivery'
import { writesMovableFeed } from './movable-feed'
import { RESTORE_SKEW_MS } from './restore-skew'

/** The search starts with this block range, and divides it by `RANGE_DIVISOR` whenever a node rejects it. */
const FIRST_RANGE = 10_000n
const RANGE_DIVISOR = 5n
/** A search that needs more requests than this is given up, because the run’s report would expire before it ends. */
const MAX_REQUESTS = 500n
const RATE_LIMITED = /rate.?limit|too many requests|\b429\b/i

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
const MAX_RETRY_DEPTH = 3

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
 * expires, or null if the report is not an open call to an EVM chain, or nothing was restored.
 */
export async function lostRetryExpiryMs(deps: RuntimeDeps, { run, terms }: PreparedRun, report: SlotReport) {
  const gap = deps.gaps?.at(-1)
  if (!gap || !deps.chains.has(report.chain)) return null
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
  return null
}

/**
 * Returns the hash of the transaction in which this run wrote a v2 feed before a restore. Returns null if there is none, or if the report
 * is not such a write.
 * @throws {DeliveryReverts} with the code `feed_history_missing` if no node can search that far.
 * @throws {Fault} `chain_unreachable` or `chain_refused` if a later attempt may succeed.
 */
async function findFeedWrite(deps: RuntimeDeps, { run, bundle }: PreparedRun, report: SlotReport): Promise<Hex | null> {
  // A message that its sender repeats is due when it arrives again, which is after its first run.
  const trigger = deps.gaps?.length && run.turn !== null ? triggerOf(bundle.content, deps.catalogue) : null
  const sinceMs = unrecordedSinceMs(trigger?.delivery ? { input: run.input, dueMs: sentMsOf(trigger, run) } : run, deps.gaps)
  if (sinceMs === null) return null
  const chain = chainOf(deps, report.chain)
  if (!(await writesMovableFeed(chain, run.prepared, report))) return null
  const { number: head } = await chain.head()
  const first = await firstBlockSince(chain, sinceMs, head)
  if (first === null) throw cannotSearch(chain, report, sinceMs)
  const topics = [DELIVERY_SELECTORS, report.report.deployment, possibleRunIds(deps, run)]
  for (let [from, range] = [first, FIRST_RANGE]; from <= head; ) {
    const to = from + range - 1n < head ? from + range - 1n : head
    try {
      const logs = await chain.logs({ address: report.anchor, topics, from, to })
      const written = logs.find((log) => {
        const event = readDeliveryEvent(log)
        return event?.delivered && event.receiver === report.receiver
      })
      if (written) return written.hash
      from = to + 1n
    } catch (error) {
      const { code, message } = Fault.from(error)
      if (isPrunedHistoryError({ message })) throw cannotSearch(chain, report, sinceMs)
      if (RATE_LIMITED.test(message)) throw error
      // Nodes word a range limit in many ways, and some send only an HTTP status.
      range = (to - from + 1n) / RANGE_DIVISOR
      if (range > 0n && (head - from) / range < MAX_REQUESTS) continue
      throw code === 'chain_refused' ? cannotSearch(chain, report, sinceMs) : error
    }
  }
  return null
}

/** Finds the first block at or after `timeMs` by binary search, up to `head`. Returns null if the node has pruned blocks that may be later. */
async function firstBlockSince(chain: Chain, timeMs: number, head: bigint): Promise<bigint | null> {
  let [low, high, isPruned] = [0n, head, false]
  while (low < high) {
    const middle = (low + high) / 2n
    const block = await chain.block(middle).catch((error: unknown) => {
      if (isPrunedHistoryError(Fault.from(error))) return null
      throw error
    })
    if (block && block.timeMs >= timeMs) high = middle
    else [low, isPruned] = [middle + 1n, block === null]
  }
  // The local chain is rolled back with the database, so its pruned blocks hold nothing that the backup lacks.
  return isPruned && !chain.settings.local ? null : low
}

function cannotSearch({ settings: { id, name } }: Chain, { slot, receiver }: SlotReport, sinceMs: number): DeliveryReverts {
  const since = new Date(sinceMs).toISOString()
  return new DeliveryReverts({
    ...{ slot, chain: id, receiver, sent: false, code: 'feed_history_missing' },
    message: `Nothing was sent to the feed ${receiver}: this run may have written it before the restore, and no RPC node of ${name} can search the events since ${since}.`,
    remedy: 'Later triggers write the feed as usual. To check this one, ask an admin to add an RPC node that keeps these events.',
  })
}
