import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { OpenItemSelection } from '../../adapters/prisma/store'
import { loadOwnedDeployment } from './own-deployment'
import { reportUnapproved, type VaultDeps } from './proposals/report-unapproved'

/**
 * Closes open items without carrying them out, and returns how many were still open. A signed report stays valid until it expires.
 * @throws {Fault} `deployment_unknown`, `act_foreign`, `open_items_changed`.
 */
export async function dismissOpenItems(deps: VaultDeps, owner: Hex, id: Hex, selection: OpenItemSelection): Promise<number> {
  const deployment = await loadOwnedDeployment(deps, owner, id)
  const dismissed = await deps.store.dismissOpenItems(id, selection, deps.clock.nowMs())
  if (dismissed) await reportUnapproved(deps, deployment, 'items')
  if (dismissed !== null) return dismissed
  throw new Fault('open_items_changed', 'More items are open than the list showed, so none was dismissed.', {
    remedy: 'Read the list again, and then dismiss them.',
  })
}
