import type { Hex } from 'viem'
import type { LoadedRecording } from '../../analysis/rehearse/rehearse'
import { isRetry } from '../../protocol/attest/retry'
import { termsNonceOf } from '../../protocol/deploy/terms'
import { runEndSchema } from '../../protocol/record/statuses'
import { loadVersion } from '../runs/load'
import { loadState } from '../runs/state'
import type { CaseDeps } from './deps'

/** Assembles what a rehearsal needs of a finished run. Unlike evidence, it needs no roster and executes nothing. */
export async function loadRecordedRun(
  deps: Pick<CaseDeps, 'store' | 'catalogue'>,
  id: Hex,
  workers?: readonly Hex[],
): Promise<LoadedRecording> {
  const { store } = deps
  const [observations, agreement, attestations] = await Promise.all([
    store.recordings(id, workers),
    store.agreement(id),
    store.attestations(id),
  ])
  // The run is read after its details, so that details which were pruned in the meantime are never taken for complete ones.
  const run = await store.run(id)
  if (!run || run.clearedMs !== null) return 'pruned'
  const { prepared, deploymentId: deployment, dueMs, reason, input } = run
  if (!prepared || isRetry(run)) return 'no_recording'
  const [{ bundle, terms, version }, state, settlements] = await Promise.all([
    loadVersion(deps, deployment, run.version),
    loadState(store, deployment, prepared),
    store.settlements(id),
  ])
  return {
    id,
    deployment,
    dueMs,
    // A reorg or “Send again” may have reopened the run since it was listed. It then has no end status, and counts as failed.
    end: runEndSchema.safeParse(run.status).data ?? 'failed',
    reason,
    input,
    bundle,
    terms,
    termsNonce: termsNonceOf(version.signedAct.act),
    targets: prepared.targets,
    notAfterMs: prepared.queue?.notAfterMs,
    releases: prepared.releases,
    accounts: prepared.accounts ?? {},
    state: { version: state.version, values: state.values },
    observations,
    agreement,
    attestations,
    deliveries: settlements.flatMap(({ chain, receiver, payload, report: { deliveryGas }, delivered, gasUsed }) =>
      delivered && gasUsed !== null ? { chain, receiver, payload, deliveryGas, gasUsed: Number(gasUsed) } : [],
    ),
  }
}
