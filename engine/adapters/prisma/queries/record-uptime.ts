import { DAY_MS } from '../../../../bricks/kit/time/day'
import { ENGINE_OUTAGE, MIN_ENGINE_OUTAGE_MS } from '../../../protocol/health/engine-outage'
import type { Failover } from '../../../protocol/health/failover'
import { type Database, Prisma, type Transaction } from '../client'
import { compareTimeline } from '../safeguards/failovers'
import { pruneIncidents } from './record-incidents'

/** At most this many days of one outage are recorded. */
const MAX_SPAN_DAYS = 31

type Samples = readonly { id: string; isUp: boolean; isDegraded?: boolean }[]

/** Implements `HealthStore.recordUptime`. With `sinceMs`, the spans begin no earlier, and a deployment needs no previous sample. */
export const uptimeStatements = (db: Transaction, samples: Samples, nowMs: number, maxGapMs: number, sinceMs: number | null = null) => {
  const today = Math.floor(nowMs / DAY_MS)
  const firstDay = today - MAX_SPAN_DAYS
  return [
    db.$queryRaw`select pg_advisory_xact_lock(hashtextextended('uptime', 0))::text`,
    // `least` keeps a span from being negative after the clock was set back. A span that crosses midnight is split between its days.
    db.$executeRaw`with span as (
        select s.id, s.is_up, s.is_degraded, ${nowMs}::bigint as to_ms, least(${nowMs}::bigint, greatest(d.updated_ms, coalesce(greatest(
          (select sampled_ms from uptime_day where deployment_id = s.id and day <= ${today}::int order by day desc limit 1),
          ${sinceMs}::bigint), ${nowMs}::bigint))) as from_ms
        from unnest(${samples.map(({ id }) => id)}::text[], ${samples.map(({ isUp }) => isUp)}::boolean[],
          ${samples.map(({ isDegraded = false }) => isDegraded)}::boolean[]) as s(id, is_up, is_degraded)
        join deployment d on d.id = s.id
      ), part as (
        select id, day, to_ms, is_degraded, is_up and to_ms - from_ms <= ${maxGapMs}::bigint as is_up,
          least(to_ms, (day + 1) * ${DAY_MS}::bigint) - greatest(from_ms, day * ${DAY_MS}::bigint) as ms
        from span, generate_series(greatest(from_ms / ${DAY_MS}::bigint, ${firstDay}::bigint), ${today}::bigint) as day
      )
      insert into uptime_day as kept (deployment_id, day, up_ms, down_ms, degraded_ms, sampled_ms)
        select id, day, ms * is_up::int, ms * (not is_up)::int, ms * (is_up and is_degraded)::int, to_ms from part
      on conflict (deployment_id, day) do update
        set up_ms = kept.up_ms + excluded.up_ms, down_ms = kept.down_ms + excluded.down_ms,
          degraded_ms = kept.degraded_ms + excluded.degraded_ms, sampled_ms = excluded.sampled_ms`,
  ]
}

/** Heartbeats use the database’s clock, because the clocks of several engines may differ. */
const NOW_MS = Prisma.sql`(extract(epoch from clock_timestamp()) * 1000)::bigint`

/** Implements `HealthStore.recordHeartbeat`. Without an outage or a failover, it is two statements. */
export async function recordHeartbeat(db: Database, wasRunning: () => boolean, onFailover?: (failover: Failover) => void): Promise<void> {
  const failover = await compareTimeline(db)
  if (failover) onFailover?.(failover)
  const stored = await db.$executeRaw`insert into engine_heartbeat as kept (id, seen_ms) values (1, ${NOW_MS})
    on conflict (id) do update set seen_ms = excluded.seen_ms where kept.seen_ms >= excluded.seen_ms - ${MIN_ENGINE_OUTAGE_MS}::bigint`
  if (stored > 0) return
  await db.$transaction(async (tx) => {
    // Of several engines that start together, only the first finds the old heartbeat.
    const [gap] = await tx.$queryRaw<{ fromMs: bigint; toMs: bigint }[]>`select seen_ms as "fromMs", ${NOW_MS} as "toMs"
      from engine_heartbeat where seen_ms < ${NOW_MS} - ${MIN_ENGINE_OUTAGE_MS}::bigint for update`
    if (!gap) return
    if (!wasRunning()) await recordOutage(tx, Number(gap.fromMs), Number(gap.toMs))
    await tx.$executeRaw`update engine_heartbeat set seen_ms = ${NOW_MS}`
  })
}

async function recordOutage(tx: Transaction, fromMs: number, toMs: number): Promise<void> {
  const { subject, code, cause } = ENGINE_OUTAGE
  const affected = await tx.$queryRaw<{ id: string }[]>`insert into incident (deployment_id, subject, kind, cause, started_ms, ended_ms)
    select id, ${subject}, ${code}, ${cause}, greatest(updated_ms, ${fromMs}), ${toMs} from deployment
    where status = 'running' and updated_ms < ${toMs - MIN_ENGINE_OUTAGE_MS} on conflict do nothing returning deployment_id as id`
  const ids = affected.map(({ id }) => id)
  const samples = ids.map((id) => ({ id, isUp: false }))
  for (const statement of uptimeStatements(tx, samples, toMs, 0, fromMs)) await statement
  await pruneIncidents(tx, ids)
}
