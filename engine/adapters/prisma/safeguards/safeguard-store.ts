import * as z from 'zod'
import { hexSchema } from '../../../../bricks/kit/chains/hex'
import type { Failover } from '../../../protocol/health/failover'
import type { RestoreRecord, ReviewSection } from '../../../protocol/health/restore'
import { type MonitorStatus, monitorStatusSchema, type Safeguards } from '../../../protocol/health/safeguards'
import { type Database, Prisma } from '../client'
import { dismissFailovers, listFailovers } from './failovers'
import { queryOf } from './query'
import { confirmRestore, listRestoreReview, readRestore } from './restore-review'

const liveDeploymentSchema = z.object({
  id: hexSchema(32),
  liveMs: z.coerce.number(),
  waivedRisks: z.object({ key: z.string(), severity: z.number() }).array(),
})

/** Stores the time of the last backup, the state of the outside monitor, the last restore and the database’s failovers. */
export interface SafeguardStore {
  safeguards(): Promise<Safeguards>
  /** Returns when each deployment first got a target outside `localChains`, and what a waiver of its item `backup` accepts. */
  liveDeployments(ids: readonly string[], localChains: readonly string[]): Promise<z.output<typeof liveDeploymentSchema>[]>
  saveMonitorStatus(status: MonitorStatus | null): Promise<void>
  lastRestore(): Promise<RestoreRecord | null>
  restoreReview(): Promise<ReviewSection[]>
  confirmRestore(): Promise<void>
  /** Lists the failovers that no admin has dismissed, oldest first. `recordHeartbeat` finds them. */
  failovers(): Promise<Failover[]>
  dismissFailovers(noticedUntilMs: number): Promise<void>
}

/** Implements `SafeguardStore` in Postgres. */
export const createSafeguardStore = (db: Database): SafeguardStore => ({
  async safeguards() {
    const { backupMs = null, monitor = null } = (await db.instance.findFirst({ select: { backupMs: true, monitor: true } })) ?? {}
    return { backupMs: backupMs === null ? null : Number(backupMs), monitor: monitorStatusSchema.nullable().parse(monitor) }
  },
  async liveDeployments(ids, localChains) {
    const rows = await db.$queryRaw`select v.deployment_id as id, min(v.created_ms) as "liveMs", coalesce(w.risks, '[]') as "waivedRisks"
      from deployment_version v left join checklist_waiver w on w.deployment_id = v.deployment_id and w.item = 'backup'
      where v.deployment_id = any(${ids}::text[])
        and not jsonb_path_query_array(v.signed_act, '$.act.terms.targets.*[*].chain') <@ to_jsonb(${localChains}::text[])
      group by v.deployment_id, w.risks`
    return liveDeploymentSchema.array().parse(rows)
  },
  lastRestore: () => readRestore(queryOf(db)),
  restoreReview: () => listRestoreReview(queryOf(db)),
  confirmRestore: () => confirmRestore(queryOf(db)),
  failovers: () => listFailovers(queryOf(db)),
  dismissFailovers: (noticedUntilMs) => dismissFailovers(queryOf(db), noticedUntilMs),
  async saveMonitorStatus(status) {
    await db.instance.updateMany({ data: { monitor: status ?? Prisma.DbNull } })
  },
})
