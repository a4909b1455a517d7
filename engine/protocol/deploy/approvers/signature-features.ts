import { keccak256 } from 'viem'
import type { SignedAct } from '../act'
import { actMessage } from '../message'
import { type ActContext, actBytes, textBytes } from '../verify-act'
import { approvalMessage } from './approval'

/** Whether an owner or approver signed any of these acts as a Ledger does. */
export async function hasLedgerSignature(acts: readonly SignedAct[]): Promise<boolean> {
  const { isLedgerSignature } = await import('../signature')
  return acts.some(
    ({ act, signature, approvals = [] }) =>
      isLedgerSignature(actBytes(act), signature, act.owner) ||
      approvals.some((approval) => isLedgerSignature(textBytes(approvalMessage(act)), approval.signature, approval.key)),
  )
}

/** Whether an owner signed any of these acts with `personal_sign`. */
export async function hasPersonalSignature(acts: readonly SignedAct[], recover?: ActContext['recover']): Promise<boolean> {
  const { isPersonalSignature } = await import('../signature')
  // Scripts sign many acts with a key file. `recover` recognises those much faster than JavaScript can rule them out.
  const isFromKeyFile = ({ act, signature }: SignedAct) => recover?.(keccak256(actBytes(act)), `0x${signature.slice(2)}`) === act.owner
  return acts.some(
    (one) => one.act.owner.length === 42 && !isFromKeyFile(one) && isPersonalSignature(actMessage(one.act), one.signature, one.act.owner),
  )
}
