import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { OpenItemSelection } from '../../adapters/prisma/store'
import { loadOwnedDeployment } from './own-deployment'
import { reportUnapproved, type VaultDeps } from './proposals/report-unapproved'

/**
 * Closes open items without carrying them out, and returns how many were still open. A signed report stays valid until it expires.
 * The fence’s item closes only with `resume`, so that a script which dismisses everything does not restart payments.
 * @throws {Fault} `deployment_unknown`, `act_foreign`, `open_items_changed`.
 */
export async function dismissOpenItems(deps: VaultDeps, owner: Hex, id: Hex, selection: OpenItemSelection): Promise<number> {
  const deployment = await loadOwnedDeployment(deps, owner, id)
  const { store, clock } = deps
  const isResume = 'runId' in selection && selection.resume
  if (isResume && !(await store.resumeCalls(id, selection.runId, clock.nowMs())))
    throw new Fault('open_items_changed', 'This item does not hold the calls. More calls may have been found since it was shown.', {
      remedy: 'Read the list again. If new calls keep appearing, stop the other copy of the installation.',
    })
  const dismissed = isResume ? 1 : await store.dismissOpenItems(id, selection, clock.nowMs())
  if (dismissed) await reportUnapproved(deps, deployment, 'items')
  if (dismissed !== null) return dismissed
  throw new Fault('open_items_changed', 'More items are open than the list showed, so none was dismissed.', {
    remedy: 'Read the list again, and then dismiss them.',
  })
}
