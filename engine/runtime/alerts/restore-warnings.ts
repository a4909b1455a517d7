import type { Store, WatchedDeployment } from '../../adapters/prisma/store'
import type { Incident } from '../../interfaces'
import { describePendingRestore } from '../../protocol/health/restore'

/** Warns the owner of each running deployment until a restore is confirmed, because the owner may have paused it after the backup. */
export async function findRestoreWarnings(
  store: Pick<Store, 'lastRestore'>,
  running: readonly Pick<WatchedDeployment, 'id'>[],
): Promise<Incident[]> {
  const record = await store.lastRestore()
  const pending = describePendingRestore(record)
  if (!record || !pending) return []
  return running.map(({ id }) => ({
    deploymentId: id,
    subject: '(restore)',
    code: 'restore_unconfirmed',
    text: pending.problem,
    remedy: `Pause this deployment if it should not run. ${pending.remedy}`,
    overText: 'An admin has confirmed the restore.',
    mend: null,
    sinceMs: record.restoredMs,
  }))
}
