import { MIN_DETAIL_DAYS } from '../../record/least-days'
import type { RetentionRule } from '../../world/retention-store'
import { Prisma } from './client'

const dayMs = 86_400_000
/** A chain may still take back what is younger, and such a run ends anew from its details. */
export const surelyOverMs = MIN_DETAIL_DAYS * dayMs

/**
 * That run `r` of deployment `d` is let go by a rule. Only one index has ends of runs, and cleared ones are not in it: by the time of their
 * beginning Postgres would walk through all of those.
 */
export const isPrunable = ({ days, runs }: RetentionRule, nowMs: number): Prisma.Sql => Prisma.sql`
  r.deployment_id = d.id and r.cleared_ms is null and not r.pinned and r.ended_ms < ${nowMs - surelyOverMs} and r.ended_ms < greatest(
    ${days === null ? null : nowMs - days * dayMs}::bigint,
    (select kept.created_ms from run kept where kept.deployment_id = d.id and kept.number = 1 - ${runs}::int
      + (select newest.number from run newest where newest.deployment_id = d.id order by newest.number desc limit 1)))`
