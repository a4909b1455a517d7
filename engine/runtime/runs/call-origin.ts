import type { RunRecord } from '../../interfaces'
import { isRetry, retryInputSchema } from '../../protocol/attest/retry'
import type { RuntimeDeps } from '../deps'
import { loadVersion } from './load'
import { policyOfVersion, writePoliciesOf } from './policy'

/** The version that first signed a call, and whether the call carries only the latest value according to that version’s policy. */
interface CallOrigin {
  version: number
  isLatestValue: boolean
}

/**
 * Follows a call back through its retries. A later call makes a latest value outdated, but supersedes it only if both are of the same
 * version, because another version’s calls may do other work.
 */
export async function originOfCall(deps: Pick<RuntimeDeps, 'store' | 'catalogue'>, run: RunRecord, slot: number): Promise<CallOrigin> {
  const { version } = run
  if (isRetry(run)) {
    const { report } = retryInputSchema.parse(run.input)
    const old = await deps.store.run(report.run)
    return old ? originOfCall(deps, old, report.slot) : { version, isLatestValue: false }
  }
  const policy = policyOfVersion(deps.catalogue, await loadVersion(deps, run.deploymentId, version))
  return { version, isLatestValue: writePoliciesOf(policy, { slot }).some(({ isLatestValue }) => isLatestValue) }
}
