import { keccak256 } from 'viem'
import type { DeploymentTerms, RetryAct } from '../deploy/act'
import type { KeyChanges } from '../deploy/approvers/key-changes'
import { operatorsOf, quorumOfTerms } from '../deploy/terms'
import type { Hex } from '../observe/witness'
import { digestOfReport, withBigints } from './families'
import { type RetryInput, retryKey } from './retry'

/** Explains why a retry’s key and input are not those of the call that the owner named. Returns undefined if they are. */
export function explainInvalidRetry(act: RetryAct, triggerKey: string, { report, payload }: RetryInput): string | undefined {
  if (triggerKey !== retryKey(act)) return 'The run is not named after the call that it signs again.'
  if (report.deployment !== act.deployment || report.run !== act.run || report.slot !== act.slot)
    return 'The old report is not the one that the owner named.'
  return keccak256(payload) === report.payloadHash ? undefined : 'The payload is not that of the old report.'
}

/**
 * Explains why the signers of an old report are not trusted under the current terms. Operators that left before a key change do not know of
 * it, so they would still sign any call for the owner’s key alone.
 */
export function explainUntrustedSigners(
  { committee }: RetryInput,
  signers: readonly string[],
  { terms, keyChanges }: { terms: DeploymentTerms; keyChanges?: KeyChanges },
): string | undefined {
  const operators = operatorsOf(terms)
  if (!operators || committee.signedAct.act.nonce >= (keyChanges?.at(-1)?.act.nonce ?? 0)) return undefined
  if (operators.filter(({ address }) => signers.includes(address)).length >= quorumOfTerms(terms).q) return undefined
  return 'The call was signed before the deployment’s approvers or owner changed, and not by a quorum of its current operators.'
}

/** Returns the distinct addresses that signed a report. */
export function signersOfReport(
  input: Pick<RetryInput, 'chain' | 'anchor' | 'report' | 'signatures'>,
  recover: (digest: Hex, signature: Hex) => string | null | undefined,
): string[] {
  const digest = digestOfReport(withBigints(input.report), input)
  return [...new Set(input.signatures.flatMap((signature) => recover(digest, signature) ?? []))]
}
