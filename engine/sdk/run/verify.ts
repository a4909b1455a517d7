import { replayEvidence } from '../../analysis/dry-run/verify-evidence'
import { loadBricksOf } from '../../host/start/load-catalogue'
import type { VerifyResult } from '../results'

/** Implements `verify`. */
export async function verifyRun(evidence: unknown): Promise<VerifyResult> {
  const { ok, checks, replay, releases, warnings, needsUpgrade } = await replayEvidence(evidence, loadBricksOf)
  const { end, reason = '' } = replay?.evidence.run ?? {}
  return {
    ok,
    checks,
    ...(releases && { releases }),
    ...(warnings && { warnings }),
    ...(needsUpgrade && { needsUpgrade }),
    ...((end === 'failed' || end === 'partly_settled') && { failure: { end, reason } }),
  }
}
