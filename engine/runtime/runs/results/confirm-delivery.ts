import type { SlotReport } from '../../../protocol/attest/attestation'
import type { FailedDelivery } from '../../../protocol/record/failed-deliveries'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import type { RuntimeDeps } from '../../deps'
import { deliveryOf } from '../delivered'
import type { PreparedRun } from '../load'
import { targetReaderOf } from '../target-reader'
import { unknownChainFault } from '../targets'
import type { CallComparison, SignedCall } from './compare-call'

/** A delivery under a report’s run and slot. With a `failure`, it does not count as this report’s. `hash` is empty if it was not found. */
export interface FoundDelivery {
  hash: string
  failure?: FailedDelivery | undefined
}

/** Whether a report’s payload must be compared. A feed keeps its newest value, a request needs any one answer, and a Safe records each id. */
export const needsComparison = ({ run, bundle }: PreparedRun, report: SlotReport): boolean =>
  !deliveryOf(report, run.prepared).isFeed &&
  !isKeyed(batchOf(report)) &&
  !bundle.content.settlements.some(({ node, answer }) => answer && node === report.node)

/**
 * Compares a run’s call with the one that its chain has accepted from another transaction.
 * @throws {Fault} if the chain cannot be read, which is no verdict.
 */
export async function confirmDelivery(deps: RuntimeDeps, { run, terms }: PreparedRun, call: SignedCall): Promise<FoundDelivery> {
  const reader = targetReaderOf(deps, call.chain)
  if (!reader) throw unknownChainFault(call.chain)
  const restoredMs = deps.gaps?.at(-1)?.toMs
  const comparison = await reader.compareCall(call, lostReportExpiryMs(run, terms.validityMs, deps.gaps))
  const isReused = comparison.isOtherReport && run.act?.act.action === 'run' && restoredMs !== undefined && run.createdMs >= restoredMs
  return { hash: comparison.hash, failure: failureOfComparison(call, comparison) ?? (isReused ? reusedNonceFailure(call) : undefined) }
}

/** Returns until when a report with a run’s id, which a restore has lost, could be delivered. Returns 0 if there can be none. */
export function lostReportExpiryMs(
  run: Pick<PreparedRun['run'], 'turn' | 'act' | 'dueMs'>,
  validityMs: number,
  gaps: RuntimeDeps['gaps'],
): number {
  const restoredMs = gaps?.at(-1)?.toMs
  // A scheduled time after the restore had no earlier run. Any other id may have a lost report, which is deliverable until it expires.
  const isNewId = restoredMs === undefined || (run.turn === null && run.act === null && run.dueMs > restoredMs)
  return isNewId ? 0 : restoredMs + validityMs
}

/** A client that counts nonces itself gives a new act the id of a lost one. With equal values, the chain cannot tell the two apart. */
const reusedNonceFailure = ({ chain, report: { slot, receiver } }: SignedCall): FailedDelivery => ({
  slot,
  chain,
  receiver,
  sent: false,
  code: 'run_id_reused',
  message: `The call to ${receiver} was not made again: a run that the restore has lost had the same action number, and made the same call.`,
  remedy:
    'If you have only submitted that action again, dismiss the item. If this is new work, start a new run with the owner’s next nonce.',
})

/** Describes a delivery that does not count as this call’s. Returns undefined if it does. */
export function failureOfComparison({ chain, report }: SignedCall, { verdict, hash }: CallComparison): FailedDelivery | undefined {
  if (verdict === 'same') return undefined
  const { slot, receiver } = report
  const target = { slot, chain, receiver, sent: false }
  const transaction = hash ? `transaction ${hash}` : 'another transaction'
  return verdict === 'different'
    ? {
        ...target,
        code: 'call_differs',
        message: `The call to ${receiver} was not made, because ${transaction} had made a call with other values under this run’s id.`,
        remedy:
          'A restore or a second copy of the installation can cause this. Look that call up in a block explorer, and dismiss the item if it has done this work.',
      }
    : {
        ...target,
        code: 'call_unverified',
        message: `It is unknown whether the call to ${receiver} was made: ${transaction} has made a call under this run’s id, but the RPC nodes cannot show its values.`,
        remedy: 'Look the receiver up in a block explorer, and dismiss the item if it has received this call.',
      }
}
