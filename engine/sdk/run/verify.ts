import { quoteLimits } from '../../analysis/dry-run/verify/quotes'
import { replayEvidence } from '../../analysis/dry-run/verify-evidence'
import { loadBricksOf } from '../../host/start/load-catalogue'
import { loadQuoteVerifier } from '../../host/start/load-verifier'
import { splitRuntimes } from '../../protocol/record/runtimes'
import type { VerifyResult } from '../results'

/** Implements `verify`. */
export async function verifyRun(evidence: unknown): Promise<VerifyResult> {
  const { ok, checks, replay, notReplayed, warnings, needsUpgrade } = await replayEvidence(evidence, loadBricksOf, loadQuoteVerifier)
  const end = replay?.evidence.run.end
  const { reason, runtimes } = splitRuntimes(replay?.evidence.run.reason)
  const caveats = replay ? quoteLimits(replay.evidence, true) : []
  return {
    ok,
    checks,
    ...(notReplayed && { notReplayed, releases: notReplayed.releases }),
    ...(runtimes && { runtimes }),
    ...(warnings && { warnings }),
    ...(caveats.length > 0 && { caveats }),
    ...(needsUpgrade && { needsUpgrade }),
    ...((end === 'failed' || end === 'partly_settled') && { failure: { end, reason } }),
  }
}
