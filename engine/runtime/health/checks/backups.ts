import { formatMinute } from '../../../protocol/deploy/format-time'
import { backupCommand } from '../../../protocol/go-live/checklist/backup-command'
import { coversRisks } from '../../../protocol/go-live/checklist/checklist-of'
import { checkBackup, MAX_BACKUP_DAYS } from '../../../protocol/go-live/checklist/installation-checks'
import { deploymentSubjectOf, type Problem } from '../../../protocol/health/findings/finding'
import type { Check } from './check'

const MAX_AGE_MS = MAX_BACKUP_DAYS * 86_400_000

/**
 * Finds the live deployments whose backup is overdue. A backup from before a deployment went live does not count against it. A development
 * node at `CHAIN_RPC_URL` is not live here, although it gives a checklist: no backup is complete with one, so its alert could never end.
 */
export const backupsCheck: Check = {
  name: 'backups',
  title: 'The age of the last backup',
  async plan({ store, clock, chains, substrateChains }, running) {
    const nowMs = clock.nowMs()
    const localChains = [...chains, ...substrateChains].flatMap(([id, { settings }]) => (settings.local ? id : []))
    const ids = running.filter(({ targetChains }) => targetChains.some((chain) => !localChains.includes(chain))).map(({ id }) => id)
    if (ids.length === 0) return []
    const { backupMs } = await store.safeguards()
    const { findings } = checkBackup({ backupMs, nowMs, versionMs: 0 })
    if (!findings[0]) return []
    const { remedy } = findings[0]
    return (await store.liveDeployments(ids, localChains)).flatMap(({ id, liveMs, waivedRisks }) => {
      const dueMs = Math.max(backupMs ?? 0, liveMs) + MAX_AGE_MS
      if (nowMs < dueMs || coversRisks(waivedRisks, findings)) return []
      const problem: Problem = {
        cause: 'backup_overdue',
        subject: deploymentSubjectOf('backup_overdue'),
        message: 'A backup is overdue.',
        // A digest of many alerts has no remedies, so the headline names the command too.
        headline: `No “phat backup” has succeeded for ${MAX_BACKUP_DAYS} days.`,
        ...(backupMs === null
          ? { harm: 'Losing the machine would lose its keys and its database.', detail: 'No backup is recorded.' }
          : { detail: `The last complete one is from ${formatMinute(backupMs)}.` }),
        remedy: `${remedy} The command is: ${backupCommand(dueMs)}`,
        sinceMs: dueMs,
      }
      return { ids: [id], read: () => [problem] }
    })
  },
}
