import * as z from 'zod'
import type { Store } from '../../world/store'
import { createBudgetStore } from './budget-store'
import { createCensusStore } from './census-store'
import { createChainStore } from './chain-store'
import { createChainTriggerStore } from './chain-trigger-store'
import { ENGINE_LOCK, joinEngines } from './claim-runs'
import { openDatabase } from './client'
import { hex } from './column-schemas'
import { createDeploymentStore } from './deployment-store'
import { createDispatchStore } from './dispatch-store'
import { openHealthCheck } from './health-check'
import { createHealthStore } from './health-store'
import { createHostLimitStore } from './host-limit-store'
import { createLeaderLocks } from './leader-lock'
import { createListener } from './listen'
import { openMonitorStore } from './monitor-store'
import { createNetworkStore } from './network-store'
import { createNoticeStore } from './notice-store'
import { createOperatorStore } from './operator-store'
import { createPublicationStore } from './publication-store'
import { createRelayStore } from './relay-store'
import { createRetentionStore } from './retention-store'
import { toHex } from './rows'
import { createRunStore } from './run-store'
import { createScheduleStore } from './schedule-store'
import { createSecretStore } from './secret-store'
import { openSql } from './sql'
import { createStallStore } from './stall-store'
import { createSubstrateStore } from './substrate-store'
import { createUsageStore } from './usage-store'
import { createWorkerFaultsStore } from './worker-faults-store'
import { createWorkerRecordStore } from './worker-record-store'

const countSchema = z.array(z.object({ n: z.bigint() }))

/** Implements `Store` in Postgres, from the stores in this folder. `joinEngines` claims runs, and `createRetentionStore` prunes them. */
export function createStore(databaseUrl: string, { connections = 10 }: { connections?: number } = {}): Store {
  const db = openDatabase(databaseUrl, connections)
  const sql = openSql(databaseUrl, Math.min(connections, 4))
  const healthCheck = openHealthCheck(databaseUrl)
  const leaderLocks = createLeaderLocks(databaseUrl)
  const monitor = openMonitorStore(databaseUrl)
  let closing: Promise<unknown> | undefined
  return {
    ...monitor,
    ...createRunStore(db, sql),
    ...createDeploymentStore(db, sql),
    ...createDispatchStore(databaseUrl, sql),
    ...createScheduleStore(db),
    ...createChainTriggerStore(db),
    ...createRelayStore(db, sql),
    ...createSecretStore(db, sql),
    ...createRetentionStore(db),
    ...createNoticeStore(db),
    ...createPublicationStore(db),
    ...createUsageStore(db),
    ...createHealthStore(db),
    ...createHostLimitStore(sql),
    ...createNetworkStore(db),
    ...createCensusStore(db),
    ...createWorkerRecordStore(db),
    ...createChainStore(db),
    ...createStallStore(db),
    ...createSubstrateStore(db),
    ...createOperatorStore(db, sql),
    ...createBudgetStore(db, sql),
    ...createWorkerFaultsStore(db, sql),
    async instance() {
      const row = await db.instance.findFirst()
      return row && { id: row.id, rosterSeed: toHex(row.rosterSeed), rosterSize: row.rosterSize }
    },
    async saveInstance(instance, atMs) {
      const existing = await this.instance()
      if (existing) return existing
      await db.instance.createMany({ data: [{ ...instance, createdMs: atMs }], skipDuplicates: true })
      return instance
    },
    async gatekeepers() {
      const row = await db.instance.findFirst({ select: { gatekeepers: true } })
      return z.array(hex).parse(row?.gatekeepers ?? [])
    },
    async saveGatekeepers(addresses) {
      await db.instance.updateMany({ data: { gatekeepers: addresses.toSorted() } })
    },
    async engines() {
      const [row] = countSchema.parse(
        await db.$queryRaw`select count(*) as n from pg_locks where locktype = 'advisory' and granted and mode = 'ShareLock'
          and ((classid::bigint << 32) | objid::bigint) = ${ENGINE_LOCK} and database = (select oid from pg_database where datname = current_database())`,
      )
      return Number(row?.n ?? 0n)
    },
    tryLead: leaderLocks.tryLead,
    listen: createListener(databaseUrl),
    join: () => joinEngines(databaseUrl),
    async notify(channel, id) {
      await db.$queryRaw`select pg_notify(${channel}, ${id})::text`
    },
    trouble: healthCheck.find,
    async close() {
      closing ??= Promise.all([db.$disconnect(), sql.close(), healthCheck.close(), leaderLocks.close(), monitor.close()])
      await closing
    },
  }
}
