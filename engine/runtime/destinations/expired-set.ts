import type { Chain } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import { operatorsOf } from '../../protocol/deploy/terms'
import type { FailedDelivery } from '../../protocol/record/failed-deliveries'
import type { RuntimeDeps } from '../deps'
import type { LoadedVersion } from '../runs/load'
import { findSetOfOtherCopy, otherCopyRunningFault } from '../signer-sets/lost-sets'

/**
 * Describes a report that the v2 anchor contract rejects with `SetExpired`. No later attempt can succeed, although the report is still
 * valid. If another copy of this installation has replaced a drawn committee, new runs fail too.
 */
export async function describeExpiredSet(
  deps: RuntimeDeps,
  chain: Chain,
  loaded: LoadedVersion,
  report: SlotReport,
): Promise<FailedDelivery> {
  const { slot, anchor, receiver } = report
  const { id, name } = chain.settings
  const deploymentId = loaded.deployment.id
  const failure = { slot, chain: id, receiver, sent: false }
  // Operators’ sets are stored only after their registration, so an unknown set may be ours if this version names operators or a newer
  // version exists.
  const isDrawn = !operatorsOf(loaded.terms) && (await deps.store.deployment(deploymentId))?.version === loaded.version.n
  const version = isDrawn ? await findSetOfOtherCopy(deps, chain, { chain: id, anchor, deploymentId }) : null
  if (version !== null) {
    const { code, message, remedy } = otherCopyRunningFault(chain, version)
    return { ...failure, code, message, remedy }
  }
  return {
    ...failure,
    code: 'set_expired',
    message: `The report for ${receiver} was signed by a committee that has been replaced, and that ${name} no longer accepts.`,
    remedy: 'Start a new run, which the current committee signs.',
  }
}
