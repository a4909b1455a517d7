import { type Hex, hashOf } from '../../protocol/observe/witness'
import { digestOf, type Unsigned } from '../../protocol/offences/equivocation'

/** Builds a conflicting statement on the same subject, as an equivocating worker would sign it, with its digest. */
export function contradict(statement: Exclude<Unsigned, { of: 'observation' }>): { other: Unsigned; digest: Hex } {
  const conflictingHash = (hash: Hex) => hashOf('phat.equivocation/1', hash)
  const other: Unsigned =
    statement.of === 'report'
      ? { ...statement, report: { ...statement.report, payloadHash: conflictingHash(statement.report.payloadHash) } }
      : { ...statement, outcome: { ...statement.outcome, stateHash: conflictingHash(statement.outcome.stateHash) } }
  return { other, digest: digestOf(other) }
}
