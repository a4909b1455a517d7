import type { Hex } from 'viem'
import * as z from 'zod'
import type { NewOpenItem, NewRun } from '../../../interfaces'
import { PAYDAY_ITEM_PREFIX } from '../../../protocol/paydays/late-run'
import type { Database, Transaction } from '../client'
import { hex } from '../column-schemas'
import { createRunIn } from '../stores/run-store'

const paydaysSchema = z.object({
  deployment: hex,
  version: z.int(),
  fromMs: z.int(),
  untilMs: z.int(),
  cause: z.enum(['delay', 'downtime', 'pause', 'admin', 'transfer']),
  /** The newest attempt that a check has seen. */
  run: hex.nullable(),
})
/** The scheduled times of a version in an inclusive range, which may be owed. `cause` says why such a time has no run, if it has none. */
export type Paydays = z.output<typeof paydaysSchema>

/** What a check has found out about the one payday of a row. */
export interface PaydayCheck {
  /** Its newest attempt. */
  run: Hex
  /** A hash of its ids, which other times may share. */
  work: Hex | null
  /** The time of the next check, or null if the payday is closed. */
  checkMs: number | null
  /** Its open item, and the run that holds the item unless `run` exists. Without this, an open item of the payday is withdrawn. */
  missed?: { item: NewOpenItem; holder: NewRun }
}

/** Stores what is owed until the chain or the owner closes it. Rows are added in the transactions that move a schedule’s cursor. */
export interface PaydayStore {
  /** Returns the rows whose run is not in progress, and whose check is due or whose item has closed. */
  duePaydays(nowMs: number, limit: number, exceptDeployments: readonly Hex[]): Promise<Paydays[]>
  /** Replaces a range with its parts. */
  splitPaydays(range: Paydays, parts: readonly Pick<Paydays, 'fromMs' | 'untilMs'>[]): Promise<void>
  /** Stores a check. Times with the same `work` share one item, which closes with any later time. */
  savePayday(payday: Paydays, check: PaydayCheck): Promise<void>
  /** Makes the next check of a deployment’s open paydays due. */
  wakePaydays(deployment: Hex): Promise<void>
  /** Returns the payday of this time, unless it is closed. */
  payday(deployment: Hex, paydayMs: number): Promise<Paydays | null>
  /** Returns until when a former installation may have run a deployment, or 0. Until the engine has dealt with a restore, that is `nowMs`. */
  lostUntilMs(deployment: Hex, nowMs: number): Promise<number>
}

/** Records the times that a deployment’s cursor is about to jump over, because it was paused or no engine has handled them. */
export const recordSkippedTimes = (tx: Transaction, deployment: string, atMs: number) => tx.$executeRaw`
  insert into payday (deployment_id, version, from_ms, until_ms, cause)
  select d.id, d.version, case d.status when 'paused' then c.last_ms + 1 else c.next_ms end, ${atMs},
    case when d.status <> 'paused' then 'downtime' when d.operator_stop->>'ownerPaused' = 'false' then 'admin' else 'pause' end
  from deployment d join trigger_cursor c on c.deployment_id = d.id
  where d.id = ${deployment} and (d.status = 'paused' or c.next_ms <= ${atMs})
  on conflict (deployment_id, from_ms) do update set until_ms = greatest(payday.until_ms, excluded.until_ms)`

const whereOf = ({ deployment, fromMs, untilMs }: Pick<Paydays, 'deployment' | 'fromMs' | 'untilMs'>) => ({
  deploymentId: deployment,
  fromMs,
  untilMs,
})

/** Implements `PaydayStore` in Postgres. */
export const createPaydayStore = (db: Database): PaydayStore => ({
  duePaydays: async (nowMs, limit, except) =>
    z.array(paydaysSchema).parse(
      await db.$queryRaw`select deployment_id as deployment, version, from_ms::float8 as "fromMs", until_ms::float8 as "untilMs", cause, run_id as run
        from payday p where from_ms <= ${nowMs} and (select status from deployment where id = p.deployment_id) <> 'closed'
          and deployment_id <> all(${except}::text[]) and (select ended_ms is null from run where id = p.run_id) is not true
          and (check_ms <= ${nowMs} or has_item and (select closed_ms is null from open_item where run_id = p.run_id and slot = -1) is not true)
        order by check_ms, from_ms limit ${limit}`,
    ),
  splitPaydays: (range, parts) =>
    db.$transaction(async (tx) => {
      if ((await tx.payday.deleteMany({ where: whereOf(range) })).count === 0) return
      const data = parts.map((part) => ({ ...whereOf({ ...range, ...part }), version: range.version, cause: range.cause }))
      await tx.payday.createMany({ data, skipDuplicates: true })
    }),
  savePayday: (payday, check) => db.$transaction((tx) => saveCheck(tx, payday, check)),
  async wakePaydays(deploymentId) {
    await db.payday.updateMany({ where: { deploymentId, hasItem: true }, data: { checkMs: 0 } })
  },
  async lostUntilMs(id, nowMs) {
    const rows = await db.$queryRaw`select (case when recalls_due > 0 or coalesce(recalled_ms, created_ms) <
        (select max((restore->>'restoredMs')::bigint) from instance) then ${nowMs}::bigint else coalesce(recalled_ms, 0) end)::float8 as ms
      from deployment where id = ${id}`
    return z.array(z.object({ ms: z.int() })).parse(rows)[0]?.ms ?? 0
  },
  async payday(deployment, paydayMs) {
    const place = { deployment, fromMs: paydayMs, untilMs: paydayMs }
    const row = await db.payday.findFirst({ where: whereOf(place) })
    return row && paydaysSchema.parse({ ...row, ...place, run: row.runId })
  },
})

async function saveCheck(tx: Transaction, payday: Paydays, { run: runId, work, checkMs, missed }: PaydayCheck): Promise<void> {
  const where = whereOf(payday)
  // The deployment is locked first, as when a cursor moves. Another engine may have closed the payday meanwhile.
  await tx.$queryRaw`select 1 from deployment where id = ${payday.deployment} for update`
  const data = { runId, work, checkMs: checkMs ?? 0, hasItem: missed !== undefined }
  if ((await tx.payday.updateMany({ where, data })).count === 0) return
  // A restore can bring back the item of an earlier attempt, while the nodes return the late run that had closed it.
  const ofEarlierAttempts = { deploymentId: payday.deployment, key: `${PAYDAY_ITEM_PREFIX}${payday.fromMs}`, runId: { not: runId } }
  await tx.openItem.deleteMany({ where: { ...ofEarlierAttempts, closedMs: null } })
  const sameWork = { deploymentId: payday.deployment, work, hasItem: true, fromMs: missed ? { not: payday.fromMs } : { lt: payday.fromMs } }
  const others = work === null ? [] : await tx.payday.findMany({ where: sameWork })
  if (missed && others.length === 0) return openItem(tx, runId, missed)

  const closed = checkMs === null ? others : []
  const runIds = [runId, ...closed.flatMap((row) => row.runId ?? [])]
  await tx.openItem.deleteMany({ where: { runId: { in: runIds }, closedMs: null, key: { startsWith: PAYDAY_ITEM_PREFIX } } })
  if (closed.length > 0) await tx.payday.deleteMany({ where: sameWork })
  if (checkMs === null || missed) await tx.payday.deleteMany({ where })
}

/**
 * A run has one item for its trigger. If it has opened that itself, a payday that can be paid takes it over, and any other waits until a
 * later run has superseded it.
 */
async function openItem(tx: Transaction, run: Hex, { item, holder }: NonNullable<PaydayCheck['missed']>): Promise<void> {
  await createRunIn(tx, holder)
  await tx.$executeRaw`insert into open_item as kept (run_id, slot, deployment_id, run_number, kind, can_retry, key, cause, reason, remedy, opened_ms)
    select id, ${item.slot}, deployment_id, number, ${item.kind}, ${item.canRetry ?? false}, ${item.key}, ${item.cause},
      ${item.reason}, ${item.remedy}, ${holder.atMs}
    from run where id = ${run}
    on conflict (run_id, slot) do update set can_retry = excluded.can_retry, key = excluded.key, cause = excluded.cause,
      reason = excluded.reason, remedy = excluded.remedy, closed_ms = null, closed_as = null
    where kept.closed_as = 'superseded' or kept.closed_ms is null and kept.reason <> excluded.reason and (excluded.can_retry or kept.key = excluded.key)`
}
