import type { SignedAct } from '../act'
import { actBytes, textBytes } from '../verify-act'
import { approvalMessage } from './approval'

/** Whether an owner or approver signed any of these acts as a Ledger does. Releases before 0.4.0 refuse such a signature. */
export async function hasLedgerSignature(acts: readonly SignedAct[]): Promise<boolean> {
  const { isLedgerSignature } = await import('../signature')
  return acts.some(
    ({ act, signature, approvals = [] }) =>
      isLedgerSignature(actBytes(act), signature, act.owner) ||
      approvals.some((approval) => isLedgerSignature(textBytes(approvalMessage(act)), approval.signature, approval.key)),
  )
}
