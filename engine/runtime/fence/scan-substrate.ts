import type { SubstrateChain } from '../../interfaces'
import { deliverableUntilMs } from '../../protocol/delivery/deliverable-until'
import { receiverOf } from '../../protocol/polkadot/feed-value'
import { markProgress } from '../async/stuck-loops'
import type { RuntimeDeps } from '../deps'
import { listPastMarks } from '../runs/history/past-marks'
import { ANY_SLOT, recordUnknownCalls } from './record-calls'
import { type Cursor, type ScanResult, startOf, unsearchedGapOf } from './scan-cursor'

/** Searches the final states of a deployment’s account for delivered runs. They do not show what a run did, so each counts as a call. */
export async function scanSubstrate(deps: RuntimeDeps, chain: SubstrateChain, cursor: Cursor): Promise<ScanResult> {
  const { deploymentId, loaded } = cursor
  const account = await deps.store.substrateAccount(cursor)
  if (!account?.pure || account.collection === null) return 'complete'
  const final = await chain.final()
  const { timeMs: startMs } = startOf(deps, cursor)
  const target = { anchor: account.pure.address, receiver: receiverOf(account.collection) }
  function isBefore(_: unknown, timeMs: number): boolean {
    // The search asks this about each state that it has read.
    markProgress(cursor.loop)
    return timeMs <= startMs
  }
  const { marks, isComplete } = await listPastMarks(chain, target, { isBefore, isAfter: () => false })
  const calls = marks
    .filter(({ observedAtMs }) => mayBeDeliveredSince(cursor, observedAtMs, startMs))
    .map(({ run, observedAtMs }) => ({
      deployment: deploymentId,
      run,
      slot: ANY_SLOT,
      receiver: target.receiver,
      hash: '',
      delivered: true,
      read: async () => ({ timeMs: observedAtMs, payload: null }),
    }))
  await recordUnknownCalls(deps, loaded, cursor.chain, calls)
  const gap = unsearchedGapOf(deps, cursor)
  if (gap && !isComplete) return 'unsearchable'
  await deps.store.moveCallScans([deploymentId], cursor.chain, { number: BigInt(final.number), timeMs: final.timeMs })
  // The local chain is restored with the database, and makes blocks on demand.
  const isBeforeRestore = gap && final.timeMs < gap.toMs && !chain.settings.local
  return isBeforeRestore ? 'waiting' : 'complete'
}

/** Whether a run that was observed at `observedAtMs` could still be delivered at `startMs`. A search also finds some older marks. */
export const mayBeDeliveredSince = ({ chain, loaded }: Cursor, observedAtMs: number, startMs: number): boolean =>
  deliverableUntilMs({ chain, observedAtMs, validUntilMs: observedAtMs + loaded.terms.validityMs }) >= startMs
