import type { Hex } from 'viem'
import * as z from 'zod'
import type { Fault } from '../../../../bricks/kit'
import type { RetentionRule, StorageFigures } from '../../../interfaces'
import { type Database, Prisma, type Transaction } from '../client'
import { executeWithin, type Pool } from '../pool'
import { deleteRuns } from '../retention/delete-runs'
import { packRuns } from '../retention/pack-runs'
import { isKeptEvent, isNeeded, isPrunable } from '../retention/prunable-runs'
import { storageFigures } from '../retention/storage-figures'
import { unknownRun } from '../retention/unknown-run'
import { PRUNE_TIMEOUT_MS } from '../timeouts'
import { withUsageBytesAdjusted } from './usage-store'

/** Stores the retention policy, and packs, prunes and deletes old runs. */
export interface RetentionStore {
  /** Returns the rule that the admin has set. */
  retention(): Promise<RetentionRule>
  saveRetention(rule: RetentionRule): Promise<void>
  /**
   * Compresses the rows of up to `limit` older runs into one row each, in one transaction. The store reads them as before. It leaves
   * the `newest` runs of each deployment, by default 100. Returns the number of runs that it has considered.
   */
  packRuns(nowMs: number, limit: number, newest?: number): Promise<number>
  /** Deletes up to `limit` runs that ended over `days` ago, with their journal rows, in one transaction. Returns the number deleted. */
  deleteRuns(days: number, nowMs: number, limit: number): Promise<number>
  /** Counts the runs that were created after `sinceMs` and have not started yet, up to `limit`. */
  countWaitingRuns(sinceMs: number, limit: number): Promise<number>
  /** Explains why there is no run with this id, and says so if retention has or may have deleted it. */
  unknownRun(id: Hex): Promise<Fault>
  /**
   * Prunes the details of up to `limit` runs that are past the rule’s limits, in one transaction. A run’s result, reason and settlements
   * are kept. Returns the number of runs pruned, which is also 0 while another process runs a batch.
   */
  pruneRuns(rule: RetentionRule, nowMs: number, limit: number): Promise<number>
  /**
   * Prunes up to `limit` observations from the workers’ journal that are older than `beforeMs` and whose runs have ended. Workers store
   * these to return the same observation on a retry. The row and its hash are kept, so a worker still cannot return a different one.
   * Returns the number pruned.
   */
  pruneJournalObservations(beforeMs: number, limit: number): Promise<number>
  /**
   * Prunes up to `limit` signatures older than `beforeMs` from the workers’ journal, and returns the number pruned. Workers store these to
   * return the same signatures on a retry. The record of which observation set each worker signed is kept, so the worker still cannot sign
   * a different set. The attestations stored with runs are also kept, because they prove runs and state snapshots.
   */
  pruneJournalSignatures(beforeMs: number, limit: number): Promise<number>
  /** Prunes up to `limit` entries of the workers’ state logs that are older than `beforeMs`. The newest entry of each log is kept. */
  pruneStateMarks(beforeMs: number, limit: number): Promise<number>
  /**
   * Deletes a node’s superseded recovery records. The newest of each kind and chain remain, with up to `proposals` proposals that start from
   * the newest state, and the versions that those need.
   */
  pruneRecoveryRecords(proposals: number, limit: number): Promise<number>
  /** Deletes all but the newest `calls` calls and state writers that a node keeps for each deployment. */
  pruneKeptCalls(calls: number, limit: number): Promise<number>
  /** Pins a run so that it is never pruned, or unpins it. Returns `cleared` if its details have already been pruned. */
  pinRun(run: Hex, pinned: boolean): Promise<'done' | 'cleared' | 'unknown'>
  storageFigures(rule: RetentionRule, nowMs: number): Promise<StorageFigures>
}

const idsSchema = z.array(z.object({ id: z.string() }))
const lockSchema = z.array(z.object({ held: z.boolean() })).length(1)

/** Implements `RetentionStore` in Postgres: this is where old runs are pruned. `isPrunable` defines which runs qualify. */
export function createRetentionStore(db: Database, pool: Pool): RetentionStore {
  const prune = (text: TemplateStringsArray, ...values: unknown[]) => executeWithin(pool, PRUNE_TIMEOUT_MS, Prisma.sql(text, ...values))
  return {
    async retention() {
      const row = await db.instance.findFirst({ select: { keepDays: true, keepRuns: true, deleteAfterDays: true } })
      const deleteAfterDays = row?.deleteAfterDays
      return { days: row?.keepDays ?? null, runs: row?.keepRuns ?? null, ...(deleteAfterDays ? { deleteAfterDays } : {}) }
    },
    async saveRetention({ days, runs, deleteAfterDays = null }) {
      await db.instance.updateMany({ data: { keepDays: days, keepRuns: runs, deleteAfterDays } })
    },
    packRuns: (nowMs, limit, newest) => withRetentionLock(db, (tx) => packRuns(tx, nowMs, limit, newest)),
    deleteRuns: (days, nowMs, limit) => withRetentionLock(db, (tx) => deleteRuns(tx, nowMs - days * 86_400_000, nowMs, limit)),
    countWaitingRuns: (sinceMs, limit) => db.run.count({ where: { status: 'due', createdMs: { gt: sinceMs } }, take: limit }),
    unknownRun: (id) => unknownRun(db, id),
    pruneRuns: (rule, nowMs, limit) =>
      withRetentionLock(db, async (tx) => {
        const ids = await lockPrunableRuns(tx, rule, nowMs, limit)
        if (ids.length > 0) await withUsageBytesAdjusted(tx, ids, () => pruneDetails(tx, ids, nowMs))
        return ids.length
      }),
    pruneJournalObservations: (beforeMs, limit) => prune`update workers.observation set said = null where (run, worker) in (
        select w.run, w.worker from workers.observation w where w.said is not null and w.created_ms < ${beforeMs}
          and not exists (select from run r where r.id = w.run and r.ended_ms is null)
        order by w.created_ms limit ${limit} for update skip locked)`,
    pruneJournalSignatures: (beforeMs, limit) => prune`delete from workers.attestation where (run, worker, slot) in (
        select run, worker, slot from workers.attestation where created_ms < ${beforeMs} order by created_ms limit ${limit} for update skip locked)`,
    pruneStateMarks: (beforeMs, limit) => prune`delete from workers.state_mark where (deployment, holder, seq) in (
        select deployment, holder, seq from workers.state_mark m where created_ms < ${beforeMs}
          and exists (select from workers.state_mark newer where newer.deployment = m.deployment and newer.holder = m.holder and newer.seq > m.seq)
        order by created_ms limit ${limit} for update skip locked)`,
    pruneRecoveryRecords: (proposals, limit) => prune`delete from workers.recovery_record where ctid in (
        select id from (
          select ctid as id, worker, deployment, kind, major, minor, row_number() over (
            partition by worker, deployment, kind, case when kind = 'account' then name end order by major desc, minor desc, created_ms desc
          ) as place from workers.recovery_record where kind not in ('call', 'stateWriter')) r
        where case kind
          when 'proposal' then place > ${proposals} or exists (select from workers.recovery_record s
            where (s.worker, s.kind, s.deployment) = (r.worker, 'state', r.deployment) and (s.major, s.minor) > (r.major, r.minor))
          when 'version' then place > 1 and not exists (select from workers.recovery_record p
            where (p.worker, p.kind, p.deployment) = (r.worker, 'proposal', r.deployment) and p.major <= r.major)
          else place > 1 end
        limit ${limit})`,
    pruneKeptCalls: (calls, limit) => prune`delete from workers.recovery_record where ctid = any(array(
        select old.id from workers.recovery_record log, unnest(array['call', 'stateWriter']) as kinds(kind), lateral (
          select ctid as id from workers.recovery_record r where (r.worker, r.kind, r.deployment) = (log.worker, kinds.kind, log.deployment)
          order by major desc, minor desc offset ${calls}) old
        where log.kind = 'callLog' limit ${limit}))`,
    async pinRun(id, pinned) {
      const { count } = await db.run.updateMany({ where: { id, clearedMs: null }, data: { pinned } })
      if (count > 0) return 'done'
      return (await db.run.count({ where: { id } })) > 0 ? 'cleared' : 'unknown'
    },
    storageFigures: (rule, nowMs) => storageFigures(db, rule, nowMs),
  }
}

/**
 * Runs one batch in a transaction. Does nothing and returns 0 while another process is packing, pruning or deleting runs. The batch locks
 * rows that runs may wait for, so it keeps the ordinary timeout of a transaction.
 */
const withRetentionLock = (db: Database, batch: (tx: Transaction) => Promise<number>): Promise<number> =>
  db.$transaction(async (tx) => {
    // Compiling these statements would take longer than running them, and a table’s statistics may still call it empty.
    const [lock] = lockSchema.parse(
      await tx.$queryRaw`select pg_try_advisory_xact_lock(hashtextextended('retention', 0)) as held,
        set_config('jit', 'off', true) as jit, set_config('enable_seqscan', 'off', true) as seqscan`,
    )
    return lock?.held ? batch(tx) : 0
  })

async function lockPrunableRuns(tx: Transaction, rule: RetentionRule, nowMs: number, limit: number): Promise<string[]> {
  const rows = await tx.$queryRaw`select gone.id from deployment d cross join lateral (
      select r.id from run r where ${isPrunable(rule, nowMs)} and r.wake_ms is null and not ${isNeeded(nowMs)}
      order by r.ended_ms limit ${limit} for update of r skip locked
    ) as gone limit ${limit}`
  return idsSchema.parse(rows).map(({ id }) => id)
}

async function pruneDetails(tx: Transaction, ids: readonly string[], nowMs: number): Promise<void> {
  // The agreed values are kept for lists and charts, and so are the events that record the outcome of the run, its settlements and its
  // effects.
  await tx.$executeRaw`with observations as (delete from observation where run_id = any(${ids})),
      attestations as (delete from attestation where run_id = any(${ids})),
      events as (delete from event e where run_id = any(${ids}) and not ${isKeptEvent}),
      packs as (update packed_run set details = null, text_bytes = 0 where run_id = any(${ids})),
      agreements as (update agreement set agreement = agreement - '{set,judgements,left,absent,outcome}'::text[] where run_id = any(${ids}))
    update run set cleared_ms = ${nowMs}, input = 'null', act = null, prepared = null where id = any(${ids})`
}
