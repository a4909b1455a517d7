import { DAY_MS } from '../../../../bricks/kit/time/day'
import type { RetentionRule } from '../../../interfaces'
import { MIN_DETAIL_DAYS } from '../../../protocol/record/min-detail-days'
import { Prisma } from '../client'

/** The minimum age of a run before it is pruned. A reorg could still reopen a younger run, which then needs its details to end again. */
export const MIN_PRUNE_AGE_MS = MIN_DETAIL_DAYS * DAY_MS

/**
 * SQL condition: run `r` of deployment `d` may be pruned under the retention rule. Both limits are expressed on `ended_ms`, because the
 * index on that column excludes pruned runs. A condition on `created_ms` would make Postgres scan all runs that are already pruned.
 */
export const isPrunable = ({ days, runs }: RetentionRule, nowMs: number): Prisma.Sql => Prisma.sql`
  r.deployment_id = d.id and r.cleared_ms is null and not r.pinned and r.ended_ms < ${nowMs - MIN_PRUNE_AGE_MS} and r.ended_ms < greatest(
    ${days === null ? null : nowMs - days * DAY_MS}::bigint,
    (select kept.created_ms from run kept where kept.deployment_id = d.id and kept.number = 1 - ${runs}::int
      + (select newest.number from run newest where newest.deployment_id = d.id order by newest.number desc limit 1)))`

/** How long a publication that is waiting or has failed exempts its run from pruning, from when it was queued. */
export const PUBLICATION_HOLD_MS = 7 * 86_400_000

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

/** How long an open call keeps the signatures that its retry needs, from when it was opened. */
const RETRY_HOLD_MS = 90 * DAY_MS

/** SQL condition: a state in use, a waiting publication, an open call or later runs that wait need run `r` of deployment `d`. */
export const isNeeded = (nowMs: number): Prisma.Sql => Prisma.sql`(
  exists (select from state s where s.deployment_id = d.id and s.run_id = r.id and ${isStateInUse(nowMs)})
  or exists (select from open_item o where o.run_id = r.id and o.closed_ms is null and o.can_retry and o.opened_ms > ${nowMs - RETRY_HOLD_MS})
  or exists (select from open_item o where o.run_id = r.id and o.closed_ms is null and o.cause = 'state_unsaved')
  or exists (select from publication p where p.deployment_id = d.id and p.subject = r.id and p.uri = ''
    and p.queued_ms > ${nowMs - PUBLICATION_HOLD_MS}))`

/** SQL condition: run `r`, with usage row `u`, has ended, nothing is left to do for it, and all totals include it. */
export const isCounted = Prisma.sql`(r.ended_ms is not null and r.wake_ms is null and r.number <= u.counted and r.number <> all(u.unended)
  and coalesce((select judged from agreement where run_id = r.id), r.judged or r.status <> 'refused'))`

/** SQL condition: pruning keeps event `e`, which records the outcome of a run, a settlement or an effect. */
export const isKeptEvent = Prisma.sql`(e.type in ('run.ended', 'write.decided') or e.type like 'settlement.%' or e.type like 'effect.%')`
