import { keccak256, stringToHex } from 'viem'
import { signerOf } from '../../adapters/vault/keys'
import type { Approvers, SignedAct } from '../../protocol/deploy/act'
import { approvalMessage } from '../../protocol/deploy/approvers/approval'
import { textBytes } from '../../protocol/deploy/verify-act'

const signerFor = (name: string) => signerOf(keccak256(stringToHex(`approver ${name}`)))

/** Returns the terms that name approvers whose Ethereum keys are derived from their names. */
export const approversNamed = (threshold: number, ...names: string[]): Approvers => ({
  threshold,
  keys: names.map((name) => signerFor(name).address).sort(),
})

/** Two of the approvers A, B and C. */
export const TWO_OF_THREE = approversNamed(2, 'A', 'B', 'C')

/** Adds the approvals of named approvers to an act. */
export function approvedBy(signed: SignedAct, ...names: string[]): SignedAct {
  const digest = keccak256(textBytes(approvalMessage(signed.act)))
  return { ...signed, approvals: names.map(signerFor).map((signer) => ({ key: signer.address, signature: signer.sign(digest) })) }
}
