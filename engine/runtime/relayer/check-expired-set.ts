import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import type { Chain } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import { operatorsOf } from '../../protocol/deploy/terms'
import type { RuntimeDeps } from '../deps'
import type { LoadedVersion } from '../runs/load'
import { findSetOfOtherCopy, otherCopyRunningFault } from '../signer-sets/lost-sets'
import { DeliveryReverts } from './check-delivery'

/**
 * Explains a report that its anchor rejects with `SetExpired`. No later attempt can succeed, although the report is still valid. If another
 * copy has replaced a drawn committee, a new run fails too, because this copy keeps that committee for the rest of the epoch.
 * @throws {DeliveryReverts} on the v2 anchor contract, and on either if another copy has replaced the set.
 */
export async function checkExpiredSet(deps: RuntimeDeps, chain: Chain, loaded: LoadedVersion, slotReport: SlotReport): Promise<void> {
  const { slot, anchor, receiver } = slotReport
  const { id, name } = chain.settings
  const deploymentId = loaded.deployment.id
  const failure = { slot, chain: id, receiver, sent: false }
  // A set of operators is stored only after it has been registered, so an unknown set may be ours if the terms name any or have changed.
  const isDrawn = !operatorsOf(loaded.terms) && (await deps.store.deployment(deploymentId))?.version === loaded.version.n
  const version = isDrawn ? await findSetOfOtherCopy(deps, chain, { chain: id, anchor, deploymentId }) : null
  if (version !== null) {
    const { code, message, remedy } = otherCopyRunningFault(chain, version)
    throw new DeliveryReverts({ ...failure, code, message, remedy })
  }
  if (anchor !== ANCHOR_ADDRESS) return
  throw new DeliveryReverts({
    ...failure,
    code: 'set_expired',
    message: `The report for ${receiver} was signed by a committee that has been replaced, and that ${name} no longer accepts.`,
    remedy: 'Start a new run, which the current committee signs.',
  })
}
