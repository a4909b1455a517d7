import { type MonitorStatus, monitorStatusSchema, type Safeguards } from '../../../protocol/health/safeguards'
import { type Database, Prisma } from '../client'

/** Stores the time of the last backup, and the state of the outside monitor. */
export interface SafeguardStore {
  safeguards(): Promise<Safeguards>
  saveMonitorStatus(status: MonitorStatus | null): Promise<void>
}

/** Implements `SafeguardStore` in Postgres. */
export const createSafeguardStore = (db: Database): SafeguardStore => ({
  async safeguards() {
    const { backupMs = null, monitor = null } = (await db.instance.findFirst({ select: { backupMs: true, monitor: true } })) ?? {}
    return { backupMs: backupMs === null ? null : Number(backupMs), monitor: monitorStatusSchema.nullable().parse(monitor) }
  },
  async saveMonitorStatus(status) {
    await db.instance.updateMany({ data: { monitor: status ?? Prisma.DbNull } })
  },
})
