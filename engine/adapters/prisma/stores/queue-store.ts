import type { Hex } from 'viem'
import type { FeedMessage, NewRun, RunChange, RunRecord } from '../../../interfaces'
import type { NeighbourTimes } from '../../../protocol/attest/report-time'
import type { Database } from '../client'
import { toHex } from '../rows'
import type { Sql } from '../sql'
import { createRunIn } from './run-store'

type RunPlace = Pick<RunRecord, 'deploymentId' | 'number'>

/** Answers what a run must know about the runs before it. */
export interface QueueStore {
  /** Gives the turn to the first waiting run of each deployment that has no active one. Claiming runs does this by itself. */
  advanceQueues(nowMs: number): Promise<void>
  /** Whether a scheduled or manual run that started first still blocks later runs, and may yet store its state. */
  hasUnqueuedRunBefore(run: RunPlace): Promise<boolean>
  /**
   * Ends the wait of a retry, so that it blocks new scheduled and manual runs. Returns false if such a run was created during the wait and
   * has not signed yet, because the retry could then overwrite its newer value.
   */
  startRetry(deployment: Hex, run: Hex): Promise<boolean>
  /** Counts a deployment’s transactions on these chains that are not mined, and returns when the first was signed. */
  unminedSettlements(deployment: Hex, chains: readonly string[]): Promise<{ count: number; sinceMs: number | null }>
  /** Returns the report times around a message that was sent at `sentMs`, and when the newest signed message was sent. */
  neighbourTimes(deployment: Hex, sentMs: number): Promise<NeighbourTimes & { newestSentMs: number | null }>
  /** Returns the newest message of each of a deployment’s feeds. */
  feedMessages(deployment: Hex): Promise<FeedMessage[]>
  /** Stores each message as its feed’s newest, unless that one was sent later. */
  saveFeedMessages(deployment: Hex, messages: readonly FeedMessage[]): Promise<void>
  /** Returns the block number of the newest signed event, or null if there is none or its run has been pruned. */
  newestSentBlock(deployment: Hex): Promise<number | null>
  /** Returns the runs with a report that is on its way, or was mined since `sinceMs`. The run with the newest values comes first. */
  runsWithRecentWrites(deployment: Hex, sinceMs: number, limit: number, includesEnded: boolean): Promise<Hex[]>
  /** Returns the runs of versions before `version` that have not ended, still follow a report, or have ended since `sinceMs`. */
  unconcludedRuns(deployment: Hex, version: number, sinceMs: number): Promise<Hex[]>
  /** Returns whether an item may be signed again and how it was closed, or null if the run has no item for that slot. */
  itemState(run: Hex, slot: number): Promise<{ canRetry: boolean; closedAs: string | null; cause: string | null; remedy: string } | null>
  /** Whether an earlier run’s item with this key has been open at any time since a run was created. */
  hadOpenItem(run: { deploymentId: Hex; number: number; createdMs: number }, key: string): Promise<boolean>
  /** Stores a run that has already ended, whatever the deployment’s status. */
  recordRun(run: NewRun): Promise<void>
}

const orNull = (value: bigint | number | null | undefined): number | null => (value === null || value === undefined ? null : Number(value))

/** Implements `QueueStore` in Postgres. */
export const createQueueStore = (db: Database, sql: Sql): QueueStore => ({
  async advanceQueues(nowMs) {
    await sql.ask('advance_queues', 'select advance_queues($1)::text', [nowMs])
  },
  async hasUnqueuedRunBefore({ deploymentId, number }) {
    // Queued runs are ordered by their turns. A newer run has started first if it did so while this one was waiting.
    const text = `select 1 from run where deployment_id = $1 and blocks_later_runs(run) and turn is null
      and (number + 0 < $2 or status in ('observing', 'attesting')) limit 1`
    return (await sql.ask('unqueued_run', text, [deploymentId, number])).length > 0
  },
  startRetry: (deployment, run) =>
    db.$transaction(async (tx) => {
      // `create_run` takes this lock too.
      await tx.$executeRaw`select from deployment where id = ${deployment} for update`
      const change: Omit<RunChange, 'atMs'> = { run, from: ['due'], waitsFor: null, reason: '' }
      // A settling run has signed, so the retry finds a conflict with it by itself.
      const [row] = await tx.$queryRaw<{ done: boolean }[]>`select advance_run(${JSON.stringify(change)}::jsonb) as done where not exists (
        select from run where deployment_id = ${deployment} and blocks_later_runs(run) and turn is null and status <> 'settling')`
      return row?.done ?? false
    }),
  async unminedSettlements(deployment, chains) {
    const [row] = await sql.ask<{ count: number; sinceMs: bigint | null }>(
      'unmined_settlements',
      `select count(*)::int as count, min(s.updated_ms) as "sinceMs" from settlement s
       where s.status in ('signed', 'broadcast') and s.chain = any($2) and (select deployment_id from run where id = s.run_id) = $1`,
      [deployment, chains],
    )
    return { count: row?.count ?? 0, sinceMs: orNull(row?.sinceMs) }
  },
  async neighbourTimes(deployment, sentMs) {
    const [row] = await sql.ask<Record<'before' | 'after' | 'newest', bigint | null>>(
      'neighbour_times',
      `select (select report_ms from run where deployment_id = $1 and sent_ms <= $2 order by sent_ms desc, report_ms desc limit 1) as before,
         (select report_ms from run where deployment_id = $1 and sent_ms > $2 order by sent_ms, report_ms limit 1) as after,
         (select sent_ms from run where deployment_id = $1 and sent_ms is not null order by sent_ms desc limit 1) as newest`,
      [deployment, sentMs],
    )
    return { beforeMs: orNull(row?.before), afterMs: orNull(row?.after), newestSentMs: orNull(row?.newest) }
  },
  feedMessages: (deployment) =>
    sql.ask<FeedMessage>(
      'feed_messages',
      'select node, sent_ms::float8 as "sentMs", is_filtered as "isFiltered" from feed_message where deployment_id = $1',
      [deployment],
    ),
  async saveFeedMessages(deployment, messages) {
    if (messages.length === 0) return
    await sql.ask(
      'save_feed_messages',
      `insert into feed_message as kept (deployment_id, node, sent_ms, is_filtered)
       select $1, m.* from json_to_recordset($2::json) as m(node text, "sentMs" bigint, "isFiltered" boolean)
       on conflict (deployment_id, node) do update set sent_ms = excluded.sent_ms, is_filtered = excluded.is_filtered
         where kept.sent_ms <= excluded.sent_ms`,
      [deployment, JSON.stringify(messages)],
    )
  },
  async newestSentBlock(deployment) {
    const [row] = await sql.ask<{ block: bigint | null }>(
      'newest_sent_block',
      `select (input #>> '{block,number}')::bigint as block from run where deployment_id = $1 and sent_ms is not null
         and not starts_with(trigger_key, 'retry/') order by sent_ms desc, report_ms desc limit 1`,
      [deployment],
    )
    return orNull(row?.block)
  },
  async runsWithRecentWrites(deployment, sinceMs, limit, includesEnded) {
    const rows = await sql.ask<{ id: string }>(
      'runs_with_recent_writes',
      `select id from (
         select id, number, report_ms, created_ms from run r where deployment_id = $1 and status = 'settling'
           and ((wake_ms is not null and not has_only_effects_left(r))
             or (select bool_or(s.status not in ('included', 'final') or s.updated_ms >= $2) from settlement s where s.run_id = r.id))
         union all select id, number, report_ms, created_ms from run where $4 and deployment_id = $1 and ended_ms >= $2
           and coalesce(deadline_ms, created_ms) >= $2 and status in ('settled', 'partly_settled') and cleared_ms is null and not pinned
       ) recent
       order by coalesce(report_ms, created_ms) desc, number desc limit $3`,
      [deployment, sinceMs, limit, includesEnded],
    )
    return rows.map(({ id }) => toHex(id))
  },
  async unconcludedRuns(deployment, version, sinceMs) {
    const rows = await sql.ask<{ id: string }>(
      'unconcluded_runs',
      `select id from (
         select id, version from run where deployment_id = $1 and ended_ms is null
         union select id, version from run where deployment_id = $1 and wake_ms is not null
         union select id, version from run where deployment_id = $1 and ended_ms >= $3 and cleared_ms is null and not pinned
       ) r where version < $2 and exists (select from agreement where run_id = r.id)`,
      [deployment, version, sinceMs],
    )
    return rows.map(({ id }) => toHex(id))
  },
  itemState: (runId, slot) =>
    db.openItem.findUnique({
      where: { runId_slot: { runId, slot } },
      select: { canRetry: true, closedAs: true, cause: true, remedy: true },
    }),
  async hadOpenItem({ deploymentId, number, createdMs }, key) {
    const where = { deploymentId, key, runNumber: { lt: number }, OR: [{ closedMs: null }, { closedMs: { gte: createdMs } }] }
    return (await db.openItem.findFirst({ where, select: { slot: true } })) !== null
  },
  async recordRun(run) {
    await db.$transaction((tx) => createRunIn(tx, run))
  },
})
