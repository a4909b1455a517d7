import type { Hex } from 'viem'
import * as z from 'zod'
import type { NewOpenItem, NewRun } from '../../../interfaces'
import { keptCallSchema } from '../../../protocol/attest/kept-call'
import { MESSAGES_LOST } from '../../../protocol/health/open-items'
import type { Database } from '../client'
import { hex } from '../column-schemas'
import { createRunIn } from '../stores/run-store'

const recoveredCallSchema = z.object({ call: keptCallSchema, isCounted: z.boolean() })
/** A call that nodes have returned. It `isCounted` if the workflow’s state went on from its run. */
export type RecoveredCall = z.output<typeof recoveredCallSchema>

const dueRecallSchema = z.object({ id: hex, version: z.int(), requests: z.int(), isRestored: z.boolean() })
/** A transferred or restored deployment, which may have had runs that this database lacks. */
export type DueRecall = z.output<typeof dueRecallSchema>

const madeCallSchema = z.object({ runId: hex, chain: z.string(), receiver: z.string(), payload: hex, timeMs: z.number() })
/** A call that a run has made or is making. */
export type MadeCall = z.output<typeof madeCallSchema>

type Slot = { run: Hex; slot: number }

/** Stores what nodes return after a transfer or a restore. `restoredMs` is when the installation was last restored, or 0. */
export interface RecallStore {
  dueRecalls(restoredMs: number): Promise<DueRecall[]>
  /** Marks a recall as done. It stays due if another one has been requested since it was read. */
  finishRecall(recall: DueRecall, atMs: number): Promise<void>
  /** Stores a call with the time of its next check on chain, or with null if it needs none. */
  saveRecoveredCall(recovered: RecoveredCall, checkMs: number | null): Promise<void>
  recoveredCall(slot: Slot): Promise<RecoveredCall | null>
  /** Returns a deployment’s recovered calls that have had an open item, because they were not delivered. `closedMs` is the item’s. */
  undeliveredRecoveredCalls(deployment: Hex): Promise<(MadeCall & { slot: number; closedMs: number | null })[]>
  /** Returns the calls whose check is due, the longest due first. */
  dueRecoveredCalls(nowMs: number, limit: number): Promise<RecoveredCall[]>
  /**
   * Returns the calls whose payload ends with one of these hex strings, and that are delivered or on their way: those of this database’s
   * transactions, those of its unfinished retries, and the recovered ones that have no item or whose report is still valid at `nowMs`.
   */
  madeCallsEndingWith(deployment: Hex, endings: readonly string[], nowMs: number): Promise<MadeCall[]>
  /**
   * Returns the runs whose calls may be made without a stored transaction: for each of `timesMs`, the `limit` closest to it.
   * They are being sent, someone else has delivered one of their calls, or they are still watched for a failed call’s delivery.
   */
  runsWithUnstoredCalls(deployment: Hex, timesMs: readonly number[], limit: number): Promise<Hex[]>
  /** Creates `run` unless it exists, and opens its item. An item that its owner has closed stays closed. */
  openRecoveredItem(run: NewRun, item: NewOpenItem): Promise<void>
  /** Removes an item if it is open, so that it can be opened again after a reorg. */
  withdrawOpenItem(slot: Slot): Promise<void>
  /** Closes the item of a call that the run `retry` has signed again. */
  closeRetriedItem(slot: Slot, retry: Hex, atMs: number): Promise<void>
  /**
   * Returns the low watermark of a deployment’s queue, up to `untilMs`: the arrival of the oldest message that is unfinished, or the
   * block time of the oldest such event. It is null after a restore, until the nodes have returned theirs.
   */
  queueWatermark(deployment: Hex, untilMs: number, restoredMs: number): Promise<number | null>
  /** Returns the arrival times of the oldest messages before `beforeMs` that are open items. Nodes keep failed calls themselves. */
  failedMessageTimes(deployment: Hex, beforeMs: number, limit: number): Promise<number[]>
}

const parseCall = ({ call }: { call: string }): RecoveredCall => recoveredCallSchema.parse(JSON.parse(call))
const madeCallOf = ({ call: { chain, payload, report, run } }: RecoveredCall): MadeCall => ({
  runId: report.run,
  chain,
  receiver: report.receiver,
  payload,
  timeMs: run.dueMs,
})
const callRowsSchema = z.array(z.object({ call: z.string() }))
const itemCallRowsSchema = z.array(z.object({ call: z.string(), slot: z.int(), closedMs: z.number().nullable() }))
const idsSchema = z.array(z.object({ id: hex }))
const timesSchema = z.array(z.object({ ms: z.number() }))

/** Implements `RecallStore` in Postgres. */
export const createRecallStore = (db: Database): RecallStore => ({
  dueRecalls: async (restoredMs) =>
    z.array(dueRecallSchema).parse(
      await db.$queryRaw`select id, version, recalls_due as requests, coalesce(recalled_ms, created_ms) < ${restoredMs} as "isRestored"
        from deployment where status <> 'closed' and (recalls_due > 0 or coalesce(recalled_ms, created_ms) < ${restoredMs})`,
    ),
  async finishRecall({ id, requests }, atMs) {
    await db.$executeRaw`update deployment set recalled_ms = ${atMs},
      recalls_due = case when recalls_due = ${requests} then 0 else recalls_due end where id = ${id}`
  },
  async saveRecoveredCall(recovered, checkMs) {
    const { deployment, run, slot } = recovered.call.report
    await db.$executeRaw`insert into recovered_call (run_id, slot, deployment_id, call, check_ms)
      values (${run}, ${slot}, ${deployment}, ${JSON.stringify(recovered)}, ${checkMs})
      on conflict (run_id, slot) do update set call = excluded.call, check_ms = excluded.check_ms`
  },
  async recoveredCall({ run: runId, slot }) {
    const row = await db.recoveredCall.findUnique({ where: { runId_slot: { runId, slot } } })
    return row && parseCall(row)
  },
  async undeliveredRecoveredCalls(id) {
    const rows = await db.$queryRaw`select call, slot, closed_ms::float8 as "closedMs"
      from recovered_call c join open_item using (run_id, slot) where c.deployment_id = ${id}`
    return itemCallRowsSchema.parse(rows).map(({ call, ...item }) => ({ ...madeCallOf(parseCall({ call })), ...item }))
  },
  async dueRecoveredCalls(nowMs, take) {
    const where = { checkMs: { lte: nowMs }, deployment: { status: { not: 'closed' } } }
    return (await db.recoveredCall.findMany({ where, orderBy: { checkMs: 'asc' }, take })).map(parseCall)
  },
  async madeCallsEndingWith(id, endings, nowMs) {
    const patterns = endings.map((digits) => `%${digits.toLowerCase()}`)
    const own = await db.$queryRaw`select s.run_id as "runId", s.chain, s.receiver, s.payload, s.created_ms::float8 as "timeMs"
        from run r join settlement s on s.run_id = r.id
        where r.deployment_id = ${id} and lower(s.payload) like any(${patterns}::text[])
          and s.status not in ('reverted', 'abandoned') and s.delivered is not false
      union all
      select id, input->>'chain', input #>> '{report,receiver}', input->>'payload', due_ms::float8
        from run where deployment_id = ${id} and ended_ms is null and kind = 'call_retry'
          and lower(input->>'payload') like any(${patterns}::text[])`
    // Postgres cannot parse every recovered call, because its message may contain a NUL character.
    const recovered =
      await db.$queryRaw`select call from recovered_call c where deployment_id = ${id} and call ~* ${`(${endings.join('|')})"`}
      and not exists (select from open_item where run_id = c.run_id and slot = c.slot and coalesce(valid_until_ms, 0) < ${nowMs})`
    return [...z.array(madeCallSchema).parse(own), ...callRowsSchema.parse(recovered).map(parseCall).map(madeCallOf)]
  },
  async runsWithUnstoredCalls(id, timesMs, limit) {
    const rows = await db.$queryRaw`with unstored as materialized (
        select id, due_ms from run r where deployment_id = ${id} and prepared is not null
          and (status = 'settling' or exists (select from event where run_id = r.id and type = 'settlement.skipped'
            and data->'isRelayed' is not null and data->'feedReport' is null)
            or (wake_ms is not null and exists (select from open_item where run_id = r.id and kind = 'call'))))
      select distinct closest.id from unnest(${timesMs}::bigint[]) time_ms,
        lateral (select id from unstored order by abs(due_ms - time_ms), id limit ${limit}) closest`
    return idsSchema.parse(rows).map((run) => run.id)
  },
  async openRecoveredItem(run, item) {
    await db.$transaction(async (tx) => {
      await createRunIn(tx, run)
      // This scope replaces only the trigger’s item, which would tell the owner to have the same work sent as a new message.
      await tx.$queryRaw`select set_open_items(id, deployment_id, number, ${JSON.stringify([item])}::jsonb, ${run.atMs}::bigint, null, 'trigger')::text
        from run where id = ${run.run}`
    })
  },
  async withdrawOpenItem({ run: runId, slot }) {
    await db.openItem.deleteMany({ where: { runId, slot, closedMs: null } })
  },
  async closeRetriedItem({ run: runId, slot }, retryRunId, closedMs) {
    await db.openItem.updateMany({ where: { runId, slot, closedMs: null }, data: { closedMs, closedAs: 'retried', retryRunId } })
  },
  async queueWatermark(id, untilMs, restoredMs) {
    // A failed message or event does not count, because repeating from its time would run all later ones again.
    // A pending effect blocks no later run, but counts, because nodes keep only calls.
    const rows = await db.$queryRaw`with unfinished as (
        (select due_ms, input from run where deployment_id = ${id} and status = 'due' and turn is not null and act is null order by created_ms limit 1)
        union all
        select due_ms, input from run r where deployment_id = ${id} and status in ('observing', 'attesting', 'settling') and act is null
          and ((turn is not null and blocks_later_runs(r)) or exists (select from effect where run_id = r.id and status = 'pending')))
      select least(${untilMs}::bigint, case when c.deployment_id is null
        then least((select min(due_ms) from unfinished), (select min(r.due_ms) from open_item o join run r on r.id = o.run_id
          where o.deployment_id = d.id and o.closed_ms is null and o.key = ${MESSAGES_LOST}))
        else least(greatest((c.place #>> '{block,timeMs}')::bigint, c.since_ms), (select min((input #>> '{block,timeMs}')::bigint) from unfinished),
          (select (input #>> '{block,timeMs}')::bigint from sighting where deployment_id = d.id and input is not null order by position, key limit 1))
        end)::float8 as ms
      from deployment d left join chain_cursor c on c.deployment_id = d.id
      where d.id = ${id} and coalesce(d.recalled_ms, d.created_ms) >= ${restoredMs}`
    return timesSchema.parse(rows)[0]?.ms ?? null
  },
  async failedMessageTimes(id, beforeMs, limit) {
    const rows = await db.$queryRaw`select r.due_ms::float8 as ms from open_item o join run r on r.id = o.run_id
      where o.deployment_id = ${id} and o.closed_ms is null and o.kind = 'trigger' and r.act is null and r.turn is not null and r.due_ms < ${beforeMs}
      group by o.run_number, r.due_ms order by o.run_number limit ${limit}`
    return timesSchema.parse(rows).map(({ ms }) => ms)
  },
})
