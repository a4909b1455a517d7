import type { RestoreRecord, ReviewSection } from '../../../protocol/health/restore'
import { type MonitorStatus, monitorStatusSchema, type Safeguards } from '../../../protocol/health/safeguards'
import { type Database, Prisma } from '../client'
import type { Query } from './query'
import { confirmRestore, listRestoreReview, readRestore } from './restore-review'

/** Stores the time of the last backup, the state of the outside monitor, and the last restore. */
export interface SafeguardStore {
  safeguards(): Promise<Safeguards>
  saveMonitorStatus(status: MonitorStatus | null): Promise<void>
  lastRestore(): Promise<RestoreRecord | null>
  restoreReview(): Promise<ReviewSection[]>
  confirmRestore(): Promise<void>
}

const queryOf =
  (db: Database): Query =>
  (sql, values = []) =>
    db.$queryRawUnsafe<unknown[]>(sql, ...values)

/** Implements `SafeguardStore` in Postgres. */
export const createSafeguardStore = (db: Database): SafeguardStore => ({
  async safeguards() {
    const { backupMs = null, monitor = null } = (await db.instance.findFirst({ select: { backupMs: true, monitor: true } })) ?? {}
    return { backupMs: backupMs === null ? null : Number(backupMs), monitor: monitorStatusSchema.nullable().parse(monitor) }
  },
  lastRestore: () => readRestore(queryOf(db)),
  restoreReview: () => listRestoreReview(queryOf(db)),
  confirmRestore: () => confirmRestore(queryOf(db)),
  async saveMonitorStatus(status) {
    await db.instance.updateMany({ data: { monitor: status ?? Prisma.DbNull } })
  },
})
