// Subqueries for the outcomes that decide the health of a deployment `d`. Each starts from an index of its runs by status and time.

import { Prisma } from '../client'

/** How many of the newest failed runs, and of the newest partly settled ones, are searched for lost writes. More would be a failure streak. */
const MAX_ENDED_RUNS = 5
/** How many skipped runs are searched for one that read its sources. After that many that did not, the deployment is late anyway. */
const MAX_SKIPPED_RUNS = 100

/** A run with only two events was skipped when it was created, which saves the lookup. */
const hasAgreed = Prisma.sql`(last_seq <> 2 and (select true from agreement where run_id = run.id))`

/** The newest run whose workers have read their sources and signed a result. A run that only left out some feeds has read the others. */
export const LAST_READ = Prisma.sql`(select jsonb_build_object(
    'atMs', greatest(r.created_ms, (select created_ms from agreement where run_id = r.id)),
    'startDelayMs', coalesce(r.start_delay_ms, 0),
    'endedMs', coalesce(r.retrying_since_ms, r.ended_ms), 'hasTurn', r.turn is not distinct from 'active')
  from (
    select newest.* from unnest(array['settling', 'settled', 'partly_settled', 'skipped']) as wanted(status) cross join lateral (
      select id, created_ms, ended_ms, retrying_since_ms, turn, start_delay_ms from (
        select * from run where deployment_id = d.id and status = wanted.status order by created_ms desc limit ${MAX_SKIPPED_RUNS}) run
      where status <> 'skipped' or ${hasAgreed} order by created_ms desc limit 1) newest
    union all select id, created_ms, ended_ms, retrying_since_ms, turn, start_delay_ms from run
      where id = (select last_run_id from failing_feeds where deployment_id = d.id)
    order by created_ms desc limit 1) r)`

/**
 * The runs of the newest version that may have an undelivered report. A run that only waits for finality is ruled out without a lookup.
 * A queued run that has ended counts for as long as it has an open item, because its owner may dismiss the loss.
 */
const SUSPECT_RUNS = Prisma.sql`select * from (
    select id, number, version, created_ms, ended_ms, turn, waits_for from run
      where deployment_id = d.id and status = 'settling' and mined_seq is distinct from last_seq
    union all select newest.* from unnest(array['failed', 'partly_settled']) as wanted(status) cross join lateral (
      select id, number, version, created_ms, ended_ms, turn, waits_for from run where deployment_id = d.id and status = wanted.status
        and created_ms >= v.created_ms order by created_ms desc limit ${MAX_ENDED_RUNS}) newest
      where turn is null or (select true from current_open_item where run_id = newest.id limit 1)) suspect
  where version = d.version`

/** The signed reports of those runs that no transaction has delivered, and that are still needed. An unsent one has only its signatures. */
const UNDELIVERED = Prisma.sql`select r.*, signed.slot,
    least(r.ended_ms, case s.status when 'abandoned' then s.updated_ms else s.valid_until_ms end, e.failed_ms) as lost_ms
  from (${SUSPECT_RUNS}) r
  cross join lateral (select distinct slot from attestation where run_id = r.id and slot >= 0) signed
  left join lateral (select * from settlement where run_id = r.id and slot = signed.slot limit 1) s on true
  cross join lateral (select bool_or(type = 'settlement.skipped') as is_skipped, max(at_ms) as failed_ms from event
    where run_id = r.id and type in ('settlement.skipped', 'settlement.failed') and data->'slot' = to_jsonb(signed.slot)) e
  where s.delivered is not true and e.is_skipped is not true and ((select data->>'status' from event
    where run_id = r.id and type = 'settlement.reviewed' and data->'slot' = to_jsonb(signed.slot) order by seq desc limit 1)
    in ('deferred', 'not_due')) is not true`

/** For each slot of those reports, the newest run since then that has delivered it. */
const NEWEST_DELIVERIES = Prisma.sql`select u.slot, w.number, w.created_ms
  from (select slot, min(created_ms) as from_ms from undelivered group by slot) u cross join lateral (
    select newest.* from unnest(array['settling', 'settled', 'partly_settled']) as wanted(status) cross join lateral (
      select number, created_ms from run where deployment_id = d.id and status = wanted.status and created_ms >= u.from_ms
        and (select delivered from settlement where run_id = run.id and slot = u.slot) order by created_ms desc limit 1) newest
    order by number desc limit 1) w`

/** When the first successful run began that found nothing to write in the slot of report `u`, after that report was lost. */
const FIRST_IDLE = Prisma.sql`(select min(first.created_ms) from unnest(array['skipped', 'settled', 'settling']) as wanted(status)
  cross join lateral (
    select created_ms from run where deployment_id = d.id and status = wanted.status and created_ms > u.lost_ms
      and case status when 'skipped' then ${hasAgreed} else (status = 'settled' or mined_end = 'settled')
        and (select true from settlement where run_id = run.id and slot = u.slot) is null end
    order by created_ms limit 1) first)`

/** When the newest run before that of report `u` was created which did not skip its sources. A failed one is judged as a failure. */
const PREVIOUS_RUN = Prisma.sql`(select max(previous.created_ms)
  from unnest(array['settling', 'settled', 'partly_settled', 'skipped', 'failed', 'refused']) as wanted(status) cross join lateral (
    select created_ms from (select * from run where deployment_id = d.id and status = wanted.status and created_ms < u.created_ms
      order by created_ms desc limit ${MAX_SKIPPED_RUNS}) run
    where status <> 'skipped' or ${hasAgreed} order by created_ms desc limit 1) previous)`

/** The `MissingWrite`s of deployment `d` with the newest version `v`, oldest first. */
export const MISSING_WRITES = Prisma.sql`(with undelivered as materialized (${UNDELIVERED}), written as materialized (${NEWEST_DELIVERIES})
  select coalesce(jsonb_agg(jsonb_build_object('runId', u.id, 'slot', u.slot, 'dueMs', u.created_ms, 'lostMs', u.lost_ms,
      'startedMs', coalesce((select max(at_ms) from event where run_id = u.id and type = 'committee.ready' and u.turn is not null), u.created_ms),
      'hasReason', u.waits_for is not null or u.ended_ms is not null,
      'hasEnded', u.ended_ms is not null, 'isOvertaken', coalesce(w.number > u.number, false),
      'idleMs', ${FIRST_IDLE}, 'previousRunMs', ${PREVIOUS_RUN},
      'deliveredSlots', array(select slot from settlement where run_id = u.id and delivered)) order by u.number, u.slot), '[]')
  from undelivered u left join written w using (slot) where (w.created_ms > u.lost_ms) is not true)`
