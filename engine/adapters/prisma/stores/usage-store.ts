import * as z from 'zod'
import type { Database, Transaction } from '../client'

/** Maintains usage statistics: the resources that each deployment uses, and the reasons why its runs did not settle. */
export interface UsageStore {
  /** Adds a batch of ended runs to the statistics, each exactly once across all processes. Returns false if more runs remain. */
  countUsage(): Promise<boolean>
  /** Prunes the statistics of days that ended before `beforeMs`. */
  pruneUsage(beforeMs: number): Promise<void>
}

const RUNS_PER_BATCH = 1_000
const countedSchema = z.tuple([z.object({ runs: z.int() })])

/** Implements `UsageStore` in Postgres. The SQL function `count_usage` does the counting. */
export function createUsageStore(db: Database): UsageStore {
  return {
    async countUsage() {
      const [{ runs }] = countedSchema.parse(await db.$queryRaw`select count_usage(${RUNS_PER_BATCH}::int) as runs`)
      return runs < RUNS_PER_BATCH
    },
    async pruneUsage(beforeMs) {
      const where = { day: { lt: Math.floor(beforeMs / 86_400_000) } }
      await db.$transaction(async (tx) => {
        await lockUsage(tx)
        await tx.usageDay.deleteMany({ where })
        await tx.reasonDay.deleteMany({ where })
        await tx.uptimeDay.deleteMany({ where })
      })
    },
  }
}

const lockUsage = (tx: Transaction) => tx.$queryRaw`select pg_advisory_xact_lock(hashtextextended('usage', 0))::text`

/** Runs `change`, which alters the stored size of the given runs, and adjusts `usage.bytes` for those runs that are already counted. */
export async function withUsageBytesAdjusted(tx: Transaction, ids: readonly string[], change: () => Promise<unknown>): Promise<void> {
  const add = (sign: number) => tx.$executeRaw`with r as materialized (select id, deployment_id, number from run where id = any(${ids}))
    update usage set bytes = usage.bytes + ${sign}::int * sized.bytes
    from (select r.deployment_id, sum(run_bytes(r.id)) as bytes from r join usage u on u.deployment_id = r.deployment_id
      where r.number <= u.counted and r.number <> all(u.unended) group by 1) as sized
    where usage.deployment_id = sized.deployment_id`
  await lockUsage(tx)
  const counted = await add(-1)
  await change()
  if (counted > 0) await add(1)
}
