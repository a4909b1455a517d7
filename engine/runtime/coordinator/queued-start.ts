import { Fault, readSighting } from '../../../bricks/kit'
import type { Prepared, RunChange } from '../../interfaces'
import type { Outcome } from '../../protocol/attest/attestation'
import { latestReportMs, sentMsOf } from '../../protocol/attest/report-time'
import { isRetry } from '../../protocol/attest/retry'
import { retriesEvent } from '../../protocol/chain-watch/event-retry'
import { RUN_KINDS } from '../../protocol/record/run-status'
import { triggerOf } from '../../protocol/schedule/due'
import type { QueuedStart } from '../../protocol/schedule/queue'
import type { RuntimeDeps } from '../deps'
import { findLostWriteMs } from '../recovery/lost-writes'
import { type LoadedRun, loadVersion, type PreparedRun } from '../runs/load'
import { policyOfVersion } from '../runs/policy'

/** A message’s timestamp may be rounded down to a second, and a run needs a moment to start. */
const MESSAGE_SLACK_MS = 3_000
/** Stands for the time that a block takes to become final, on a chain whose settings do not give it. */
const DEFAULT_FINALITY_MS = 1_800_000

/**
 * Fixes the times of a queued run as it starts. Returns undefined for any other run.
 * @throws {Fault} `message_late`.
 */
export async function planQueuedStart(
  deps: RuntimeDeps,
  loaded: LoadedRun,
  startedMs: number,
  targets: Prepared['targets'],
): Promise<QueuedStart | undefined> {
  if (!RUN_KINDS[loaded.run.kind].isQueued) return undefined
  const place = await placeInTime(deps, loaded, targets)
  // The reports of a run have one time, so either all of its feeds ignore it or none does.
  if (place?.isLateInMixedOrder)
    throw new Fault(
      'message_late',
      'This message arrived after a newer one was written. It would set one feed back, or be missing from another.',
      {
        remedy:
          'Have it sent as a new message if it is still needed. To accept late messages, write totals and averages in a workflow of their own.',
      },
    )
  return { startedMs, ...(place?.notAfterMs !== undefined && { notAfterMs: place.notAfterMs }) }
}

/** Returns the change that records the times of a run’s reports, by which later messages are dated. */
export async function reportTimesOf(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  { reports: [first] }: Outcome,
): Promise<Pick<RunChange, 'times'>> {
  const place = first && RUN_KINDS[loaded.run.kind].isQueued ? await placeInTime(deps, loaded) : undefined
  return first && place ? { times: { sentMs: place.sentMs, reportMs: Number(first.report.observedAt) } } : {}
}

/** Places a run among the messages that have been signed, and those that `targets` hold. Returns undefined if its workflow writes no feed. */
async function placeInTime(deps: RuntimeDeps, loaded: LoadedRun, targets?: Prepared['targets']) {
  const { store, catalogue } = deps
  const { run } = loaded
  // A retry has no steps of its own. It is dated too, because a Substrate chain takes reports only in the order of their times.
  const version = await loadVersion(deps, run.deploymentId, run.version)
  const { content } = version.bundle
  const trigger = content.settlements.some(({ feed }) => feed) ? triggerOf(content, catalogue) : null
  if (!trigger) return undefined
  const { feedOrder } = policyOfVersion(catalogue, version)
  // After a reorg, a higher block may be older than the one that it follows in the queue. It is not late for that.
  const block = feedOrder && trigger.watch && !isRetry(run) ? readSighting(trigger.watch.kind, run.input).block : null
  const newestBlock = block && (await store.newestSentBlock(run.deploymentId))
  // A retried event can also be late within its own block.
  const isOvertaken = block?.number === newestBlock && retriesEvent(run.act?.act) && (await store.hasLaterEvent(run))
  const blocksAhead = isOvertaken ? -1 : block && newestBlock !== null ? block.number - newestBlock : null
  const order = blocksAhead !== null && blocksAhead >= 0 ? 'arrival' : feedOrder
  // On a fast chain, an earlier block may have the same timestamp.
  const tieBreakMs = blocksAhead !== null && blocksAhead < 0 ? 1 : 0
  const ownMs = isRetry(run) ? run.dueMs : sentMsOf(trigger, run) - tieBreakMs
  const { newestSentMs, ...neighbours } = await store.neighbourTimes(run.deploymentId, order === 'sent' ? ownMs : Number.MAX_SAFE_INTEGER)
  const sentMs = order === 'sent' ? ownMs : Math.max(ownMs, newestSentMs ?? 0)
  if (order === null || (!trigger.delivery && !trigger.watch)) return { sentMs }
  const watched = isRetry(run) ? null : trigger.watch
  const slackMs = watched ? (deps.chains.get(watched.chain)?.settings.finality.timeoutMs ?? DEFAULT_FINALITY_MS) : MESSAGE_SLACK_MS
  const feeds = Object.values(targets ?? {}).flatMap((list) => list.filter(({ feed }) => feed))
  const mayBeLate = feeds.length > 0 && trigger.delivery && !isRetry(run) && order !== 'arrival'
  const lostMs = mayBeLate ? await findLostWriteMs(deps, loaded, trigger, feeds, neighbours.beforeMs) : null
  const afterMs = lostMs === null ? neighbours.afterMs : Math.min(lostMs, neighbours.afterMs ?? lostMs)
  const notAfterMs = Math.min(latestReportMs(ownMs, slackMs, { ...neighbours, afterMs }), run.dueMs + trigger.freshMs)
  return { sentMs, notAfterMs, isLateInMixedOrder: order === 'mixed' && ownMs < (newestSentMs ?? 0) }
}
