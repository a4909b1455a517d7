import type { Outcome } from '../attest/attestation'
import { effectsHash, outcomeDigestOf } from '../attest/evaluate-tail'
import type { Hex } from '../observe/witness'
import { writeReport } from '../record/evidence'
import type { Unsigned } from './equivocation'

/** Identifies the run in which an outcome was produced. */
export interface OutcomeContext {
  deployment: Hex
  run: Hex
  /** The bundle’s digest. */
  bundle: Hex
  setHash: Hex
}

/** Builds the full statement that members sign about an outcome in one slot: its report or, for another slot, how the run ended. */
export function outcomeStatement(
  outcome: Outcome,
  slot: number,
  { deployment, run, bundle, setHash }: OutcomeContext,
): Exclude<Unsigned, { of: 'observation' }> {
  const written = outcome.reports.find((report) => report.slot === slot)
  if (written) return { of: 'report', chain: written.chain, anchor: written.anchor, report: writeReport(written.report) }
  const { kind, stateVersion, stateHash, termsNonce, outcomeDigest } = outcome
  const end = { deployment, run, kind, stateVersion, stateHash, ...(termsNonce === undefined ? {} : { termsNonce }) }
  const hasNoEffects = outcomeDigestOf(end) === outcomeDigest
  return { of: 'outcome', outcome: hasNoEffects ? end : { ...end, effects: effectsHash(bundle, setHash) } }
}
