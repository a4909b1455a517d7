import type { Hex } from 'viem'
import * as z from 'zod'
import type { RetentionRule, StorageFigures } from '../../../interfaces'
import { type Database, Prisma, type Transaction } from '../client'
import { isPrunable, MIN_PRUNE_AGE_MS } from '../queries/prunable-runs'
import { storageFigures } from '../queries/storage-figures'
import { withUsageBytesAdjusted } from './usage-store'

/** Stores the retention policy, and prunes the details of old runs. */
export interface RetentionStore {
  /** Returns the rule that the admin has set. */
  retention(): Promise<RetentionRule>
  saveRetention(rule: RetentionRule): Promise<void>
  /**
   * Prunes the details of up to `limit` runs that are past the rule’s limits, in one transaction. A run’s result, reason and settlements
   * are kept. Returns the number of runs pruned, which is also 0 while another process is pruning.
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
  /** Pins a run so that it is never pruned, or unpins it. Returns `cleared` if its details have already been pruned. */
  pinRun(run: Hex, pinned: boolean): Promise<'done' | 'cleared' | 'unknown'>
  storageFigures(rule: RetentionRule, nowMs: number): Promise<StorageFigures>
}

/** How long a publication that is waiting or has failed exempts its run from pruning, from when it was queued. */
const PUBLICATION_HOLD_MS = 7 * 86_400_000

const idsSchema = z.array(z.object({ id: z.string() }))
const lockSchema = z.array(z.object({ held: z.boolean() })).length(1)

/**
 * SQL condition: state snapshot `s` of deployment `d` is still needed, because a run may start from it, is using it, or may be reopened and
 * use it again. The run that produced such a snapshot must not be pruned: members accept a snapshot only with that run’s attestations.
 */
const isStateInUse = (nowMs: number) => Prisma.sql`(
  s.version >= (select newest.version from state newest where newest.deployment_id = d.id order by newest.version desc limit 1) - 1
  or exists (select from state after join run maker on maker.id = after.run_id
    where after.deployment_id = d.id and after.version = s.version + 1 and maker.ended_ms >= ${nowMs - MIN_PRUNE_AGE_MS})
  or exists (select from run begun where begun.deployment_id = d.id and (begun.ended_ms is null or begun.wake_ms is not null)
    and (begun.prepared->>'stateVersion')::int + coalesce((begun.prepared->>'stateOffset')::int, 0) = s.version))`

/** Implements `RetentionStore` in Postgres: this is where old runs are pruned. `isPrunable` defines which runs qualify. */
export function createRetentionStore(db: Database): RetentionStore {
  return {
    async retention() {
      const row = await db.instance.findFirst({ select: { keepDays: true, keepRuns: true } })
      return { days: row?.keepDays ?? null, runs: row?.keepRuns ?? null }
    },
    async saveRetention({ days, runs }) {
      await db.instance.updateMany({ data: { keepDays: days, keepRuns: runs } })
    },
    pruneRuns: (rule, nowMs, limit) =>
      db.$transaction(async (tx) => {
        const ids = await lockPrunableRuns(tx, rule, nowMs, limit)
        if (ids.length > 0) await withUsageBytesAdjusted(tx, ids, () => pruneDetails(tx, ids, nowMs))
        return ids.length
      }),
    pruneJournalObservations: (beforeMs, limit) => db.$executeRaw`update workers.observation set said = null where (run, worker) in (
        select w.run, w.worker from workers.observation w where w.said is not null and w.created_ms < ${beforeMs}
          and not exists (select from run r where r.id = w.run and r.ended_ms is null)
        order by w.created_ms limit ${limit} for update skip locked)`,
    pruneJournalSignatures: (beforeMs, limit) => db.$executeRaw`delete from workers.attestation where (run, worker, slot) in (
        select run, worker, slot from workers.attestation where created_ms < ${beforeMs} order by created_ms limit ${limit} for update skip locked)`,
    pruneStateMarks: (beforeMs, limit) => db.$executeRaw`delete from workers.state_mark where (deployment, holder, seq) in (
        select deployment, holder, seq from workers.state_mark m where created_ms < ${beforeMs}
          and exists (select from workers.state_mark newer where newer.deployment = m.deployment and newer.holder = m.holder and newer.seq > m.seq)
        order by created_ms limit ${limit} for update skip locked)`,
    pruneRecoveryRecords: (proposals, limit) => db.$executeRaw`delete from workers.recovery_record where ctid in (
        select id from (
          select ctid as id, worker, deployment, kind, major, minor, row_number() over (
            partition by worker, deployment, kind, case when kind = 'account' then name end order by major desc, minor desc, created_ms desc
          ) as place from workers.recovery_record) r
        where case kind
          when 'proposal' then place > ${proposals} or exists (select from workers.recovery_record s
            where (s.worker, s.kind, s.deployment) = (r.worker, 'state', r.deployment) and (s.major, s.minor) > (r.major, r.minor))
          when 'version' then place > 1 and not exists (select from workers.recovery_record p
            where (p.worker, p.kind, p.deployment) = (r.worker, 'proposal', r.deployment) and p.major <= r.major)
          else place > 1 end
        limit ${limit})`,
    async pinRun(id, pinned) {
      const { count } = await db.run.updateMany({ where: { id, clearedMs: null }, data: { pinned } })
      if (count > 0) return 'done'
      return (await db.run.count({ where: { id } })) > 0 ? 'cleared' : 'unknown'
    },
    storageFigures: (rule, nowMs) => storageFigures(db, rule, nowMs),
  }
}

/** Selects and locks the runs to prune. Returns none while another process holds the advisory lock for pruning. */
async function lockPrunableRuns(tx: Transaction, rule: RetentionRule, nowMs: number, limit: number): Promise<string[]> {
  const [lock] = lockSchema.parse(await tx.$queryRaw`select pg_try_advisory_xact_lock(hashtextextended('retention', 0)) as held`)
  if (!lock?.held) return []
  const rows = await tx.$queryRaw`select gone.id from deployment d cross join lateral (
      select r.id from run r
      where ${isPrunable(rule, nowMs)} and r.wake_ms is null
        and not exists (select from state s where s.deployment_id = d.id and s.run_id = r.id and ${isStateInUse(nowMs)})
        and not exists (select from publication p where p.deployment_id = d.id and p.subject = r.id and p.uri = ''
          and p.queued_ms > ${nowMs - PUBLICATION_HOLD_MS})
      order by r.ended_ms limit ${limit} for update of r skip locked
    ) as gone limit ${limit}`
  return idsSchema.parse(rows).map(({ id }) => id)
}

async function pruneDetails(tx: Transaction, ids: readonly string[], nowMs: number): Promise<void> {
  // The agreed values are kept for lists and charts, and so are the events that record the outcome of the run, its settlements and its
  // effects.
  await tx.$executeRaw`with observations as (delete from observation where run_id = any(${ids})),
      attestations as (delete from attestation where run_id = any(${ids})),
      events as (delete from event where run_id = any(${ids}) and type !~ '^(settlement|effect)[.]' and type <> 'run.ended'),
      agreements as (update agreement set agreement = agreement - '{set,judgements,left}'::text[] where run_id = any(${ids}))
    update run set cleared_ms = ${nowMs}, input = 'null', act = null, prepared = null where id = any(${ids})`
}
