import { ENGINE_OUTAGE, MIN_ENGINE_OUTAGE_MS } from '@/engine/server'
import type { Database } from '../database'

/** Returns the engine outage that affects a deployment now, if any, like a row of `incident`. An engine stores that row when it is back. */
export async function findOngoingOutage(db: Database, { status, updatedMs }: { status: string; updatedMs: bigint }) {
  if (status !== 'running') return []
  // Heartbeats use the database’s clock, which may differ from this process’s.
  const [outage] = await db.$queryRaw<{ startedMs: bigint }[]>`select started_ms as "startedMs"
    from engine_heartbeat, greatest(seen_ms, ${updatedMs}::bigint) as started_ms
    where extract(epoch from clock_timestamp()) * 1000 - started_ms > ${MIN_ENGINE_OUTAGE_MS}::bigint`
  if (!outage) return []
  return [{ kind: ENGINE_OUTAGE.code, cause: ENGINE_OUTAGE.cause, ...outage, endedMs: null, runs: null, lastRunId: null }]
}
