import * as z from 'zod'
import { Prisma, type Transaction } from '../client'
import { withUsageBytesAdjusted } from '../stores/usage-store'
import { isCounted, isNeeded } from './prunable-runs'

const runsSchema = z.array(z.object({ id: z.string(), deployment: z.string() }))

/** The number of the newest settled run of deployment `d`, which holds its last write. */
const LAST_SETTLED = Prisma.sql`(select number from run where deployment_id = d.id and status = 'settled' order by created_ms desc limit 1)`
/** The number of the newest partly settled run of deployment `d` that has delivered a write. */
const LAST_PARTLY_SETTLED = Prisma.sql`(select number from run where deployment_id = d.id and status = 'partly_settled'
  and exists (select from settlement where run_id = run.id and delivered and not superseded) order by created_ms desc limit 1)`
/** The number of the run that produced the newest state of deployment `d`. */
const LAST_STATE_MAKER = Prisma.sql`(select (select number from run where id = s.run_id) from state s
  where s.deployment_id = d.id order by s.version desc limit 1)`

/**
 * SQL condition: run `r` of deployment `d`, with usage row `u`, may be deleted. The newest run stays because the next one’s number follows
 * from it. A run whose reports may be undelivered stays until a later run has settled and, if there is a state, has replaced it. Nothing can
 * use those reports once the run is pruned, but the newest partly settled run may still hold the last write. A run outlives the retry of
 * its call, because only that run says whether a newer value replaces the call.
 */
const isDeletable = (beforeMs: number, nowMs: number) => Prisma.sql`
  r.deployment_id = d.id and r.created_ms < ${beforeMs} and r.ended_ms < ${beforeMs} and not r.pinned and r.number < u.counted
  and r.number is distinct from ${LAST_SETTLED}
  and (r.status in ('settled', 'skipped', 'refused') or r.number < ${LAST_SETTLED} and r.number < coalesce(${LAST_STATE_MAKER}, r.number + 1)
    or r.cleared_ms is not null and (r.status <> 'partly_settled' or r.number < ${LAST_PARTLY_SETTLED})
    or not exists (select from agreement where run_id = r.id))
  and ${isCounted} and not ${isNeeded(nowMs)}
  and (d.status = 'closed' or not exists (select from current_open_item where run_id = r.id))
  and not exists (select from open_item o join run retry on retry.id = o.retry_run_id where o.run_id = r.id and o.slot >= 0)
  and not exists (select from settlement s join nonce n on (n.chain, n.address, n.nonce) = (s.chain, s.account, s.nonce)
    where s.run_id = r.id and n.status = 'open')`

/** Implements `RetentionStore.deleteRuns`. The caller holds the retention lock. */
export async function deleteRuns(tx: Transaction, beforeMs: number, nowMs: number, limit: number): Promise<number> {
  const rows =
    await tx.$queryRaw`select gone.id, d.id as deployment from deployment d join usage u on u.deployment_id = d.id cross join lateral (
      select r.id from run r where ${isDeletable(beforeMs, nowMs)} order by r.created_ms limit ${limit} for update of r skip locked
    ) as gone limit ${limit}`
  const runs = runsSchema.parse(rows)
  if (runs.length === 0) return 0
  const ids = runs.map(({ id }) => id)
  await keepUndatedIds(tx, ids)
  await withUsageBytesAdjusted(tx, ids, () => deleteRows(tx, ids))
  // A deployment that fills a batch alone has more old runs, which the search for unused states would have to read each time.
  const deployments = [...new Set(runs.map(({ deployment }) => deployment))]
  if (deployments.length > 1 || runs.length < limit) await deleteUnusedStates(tx, deployments, beforeMs)
  return ids.length
}

/**
 * Keeps the ids of runs that a message or a chain started, because the same trigger can arrive at any later time. It locks their
 * deployments as `create_run` does, so that a concurrent repeat finds either the run or its id. It also keeps the ids of runs that
 * the search for unknown calls has not passed.
 */
const keepUndatedIds = (tx: Transaction, ids: readonly string[]) => tx.$executeRaw`
  with undated as (select id, deployment_id from run r where id = any(${ids}) and (not is_dated_trigger(trigger_key, due_ms)
      or exists (select from call_scan s where s.deployment_id = r.deployment_id and s.version >= r.version and s.time_ms < r.ended_ms + 60000))),
    locked as materialized (select id from deployment where id in (select deployment_id from undated) order by id collate "C" for no key update)
  insert into deleted_run select id from undated where deployment_id in (select id from locked) on conflict do nothing`

/**
 * Members refuse a dated run by its age, so its journal rows can go. For any other run, the journal keeps which set each worker signed. The
 * action that started a run has expired long ago, and is only kept if its owner’s next nonce follows from it.
 */
const deleteRows = (tx: Transaction, ids: readonly string[]) => tx.$executeRaw`
  with events as (delete from event where run_id = any(${ids})),
    observations as (delete from observation where run_id = any(${ids})),
    attestations as (delete from attestation where run_id = any(${ids})),
    agreements as (delete from agreement where run_id = any(${ids})),
    effects as (delete from effect where run_id = any(${ids})),
    packs as (delete from packed_run where run_id = any(${ids})),
    settlements as (delete from settlement where run_id = any(${ids}) returning run_id, chain),
    runs as (delete from run where id = any(${ids}) returning id, deployment_id, trigger_key, due_ms, ended_ms, status),
    nonces as (delete from nonce where ctid = any(array(select n.ctid from settlements s cross join lateral (
        select ctid from nonce where chain = s.chain and purpose = 'settlement' and ref >= s.run_id and ref < s.run_id || 'z'
          and starts_with(ref, s.run_id) and status <> 'open' offset 0) as n)) returning chain, address, nonce),
    transactions as (delete from tx t using nonces n where (t.chain, t.address, t.nonce) = (n.chain, n.address, n.nonce)),
    publications as (delete from publication p using runs r where (p.deployment_id, p.subject) = (r.deployment_id, r.id)),
    acts as (delete from owner_act a using runs r join deployment d on d.id = r.deployment_id
      where a.owner_key = d.owner_key and a.nonce = substring(r.trigger_key from '^act:([0-9]+)$')::int and a.action = 'run'
        and a.nonce < (select max(nonce) from owner_act where owner_key = d.owner_key)),
    observed as (delete from workers.observation where run = any(${ids})),
    signed as (delete from workers.attestation where run = any(${ids})),
    bound as (delete from workers.worker_bind where run = any(array(select id from runs where is_dated_trigger(trigger_key, due_ms)))),
    counts as (update usage u set deleted = u.deleted + gone.runs, deleted_failed = u.deleted_failed + gone.failed
      from (select deployment_id, count(*) as runs, count(*) filter (where status = 'failed') as failed from runs group by 1) as gone
      where u.deployment_id = gone.deployment_id)
  update instance set deleted_until_ms = greatest(deleted_until_ms, (select max(ended_ms) from runs))`

/**
 * Deletes the states of deleted runs, except those that a remaining run started from, which its evidence includes. Runs created after
 * `beforeMs` start from the newest state made before it or from a later one, so only the older runs have to be searched. A recovered state
 * has no run that dates it, so it stays, with the state that it replaced.
 */
const deleteUnusedStates = (tx: Transaction, deployments: readonly string[], beforeMs: number) => tx.$executeRaw`
  delete from state where ctid = any(array(select unused.ctid from unnest(${deployments}::text[]) as d(id) cross join lateral (
    select ctid from state s where deployment_id = d.id and not exists (select from run where id = s.run_id)
      and version < coalesce(
        (select version from state where deployment_id = d.id
          and (select coalesce(ended_ms >= ${beforeMs}, true) from run where id = state.run_id) order by version limit 1),
        (select max(version) from state where deployment_id = d.id)) - 2
      and not exists (select from state where deployment_id = d.id and version in (s.version, s.version + 1) and recovered is not null)
      and version not in (select (prepared->>'stateVersion')::int + coalesce((prepared->>'stateOffset')::int, 0) from run
        where deployment_id = d.id and created_ms < ${beforeMs} and prepared->>'stateVersion' is not null) offset 0) as unused))`
